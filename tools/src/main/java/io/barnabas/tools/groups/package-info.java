/**
 * {@code kafka-consumer-groups.sh}: lists and describes groups, and resets their offsets. Output and streams
 * are identical to those of Apache Kafka 3.9, because scripts read them. Additional advice goes to standard
 * error.
 *
 * <p>Groups of the type Consumer, {@code kafka-share-groups.sh} and {@code kafka-groups.sh} follow Apache Kafka 4.4.
 *
 * <p>The group protocol does not belong here. It is in {@code io.barnabas.clients.admin}.
 */
package io.barnabas.tools.groups;
