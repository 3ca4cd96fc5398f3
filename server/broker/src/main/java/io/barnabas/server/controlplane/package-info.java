/**
 * Requests between the controller and brokers, in both directions.
 *
 * <p>The code is deterministic: executors and links are passed in. The controller's decisions are in
 * {@code io.barnabas.controller}, and the transport is in {@code server.network.outgoing}.
 */
package io.barnabas.server.controlplane;
