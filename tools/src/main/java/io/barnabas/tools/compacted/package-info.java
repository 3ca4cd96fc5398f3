/**
 * {@code kafka-replica-verification.sh --compacted}: compares the keys and values that the replicas of compacted partitions give a
 * {@code read_committed} reader. {@code TableComparison} explains the method.
 */
package io.barnabas.tools.compacted;
