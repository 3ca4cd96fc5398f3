/**
 * The exceptions of the clients, with the names that Kafka's clients use. Each has its {@link
 * io.barnabas.common.protocol.Errors}. This package does not decide how to handle a failure.
 */
package io.barnabas.clients.errors;
