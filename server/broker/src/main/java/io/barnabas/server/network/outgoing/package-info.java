/** This broker's connections to other brokers: the implementation of {@code server.link} on Netty. */
@NullMarked
package io.barnabas.server.network.outgoing;

import org.jspecify.annotations.NullMarked;
