/**
 * {@code kafka-reassign-partitions.sh}: plans, starts, verifies and cancels moves of replicas between brokers and between log
 * directories. The brokers move the data. The command does not wait for them.
 */
package io.barnabas.tools.reassign;
