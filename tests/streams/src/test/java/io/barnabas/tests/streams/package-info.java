/**
 * Tests of Apache's unmodified Kafka Streams libraries on a Barnabas cluster. Each application runs in its own process with one
 * release. The tests kill applications and brokers, and check the counts.
 */
package io.barnabas.tests.streams;
