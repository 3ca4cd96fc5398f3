/** The open ports of a broker, and the limits on the number and the rate of their connections. */
@NullMarked
package io.barnabas.server.network.listener;

import org.jspecify.annotations.NullMarked;
