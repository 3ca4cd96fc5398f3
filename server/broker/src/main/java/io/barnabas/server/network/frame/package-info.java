/**
 * Cuts frames out of a stream. A frame is a 4-byte big-endian length and that many bytes. Its buffer grows
 * with the bytes that have arrived, never with the length that a peer announces.
 */
package io.barnabas.server.network.frame;
