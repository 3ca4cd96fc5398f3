/** The thread of a service that waits for the store and for other brokers without blocking. */
@NullMarked
package io.barnabas.server.loop;

import org.jspecify.annotations.NullMarked;
