/**
 * Compares our message classes with those of kafka-clients, byte by byte for every message and version. Also tests them with
 * malformed input. These tests use no sockets.
 */
package io.barnabas.tests.contract;
