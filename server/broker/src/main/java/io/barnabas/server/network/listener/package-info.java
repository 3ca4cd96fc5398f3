/** The open ports of a broker, their settings, and the limits on the number and the rate of connections. */
@NullMarked
package io.barnabas.server.network.listener;

import org.jspecify.annotations.NullMarked;
