/**
 * Kafka's wire protocol, apart from the messages themselves: {@link io.barnabas.common.protocol.ApiKeys},
 * {@link io.barnabas.common.protocol.Errors}, the request and response headers, and the reader and writer that the generated
 * messages use. {@code ByteBuf} is the only Netty type here. Sockets, threads, clocks and generated message classes do not belong
 * here. {@code common.message} depends on this package, not the other way round.
 */
package io.barnabas.common.protocol;
