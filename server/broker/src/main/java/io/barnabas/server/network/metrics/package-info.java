/** The metrics of network threads and connections, and the times of requests. */
@NullMarked
package io.barnabas.server.network.metrics;

import org.jspecify.annotations.NullMarked;
