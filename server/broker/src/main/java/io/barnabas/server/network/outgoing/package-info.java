/** This broker's connections to other brokers: the implementation of {@code server.link} on Netty. */
package io.barnabas.server.network.outgoing;
