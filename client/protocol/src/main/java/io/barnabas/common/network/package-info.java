/**
 * The network code that servers and clients share: length-prefixed frames, their memory, and the Netty transport.
 *
 * <p>A frame is a 4-byte big-endian length and that many bytes. {@link io.barnabas.common.network.FrameAccumulator}
 * cuts them out of a stream; its buffer grows with the bytes that have arrived, never with the length a peer announces.
 *
 * <p>This package contains neither messages ({@code common.protocol}) nor connections. The broker and the clients have
 * their own connection classes.
 */
package io.barnabas.common.network;
