/**
 * SCRAM (RFC 5802): credentials as Kafka stores them, and the client's side of the exchange. No SASLprep is applied to names and
 * passwords, as in Apache Kafka.
 */
package io.barnabas.common.security.scram;
