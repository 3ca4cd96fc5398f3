/**
 * One codec for each znode, with the paths and formats of Apache Kafka 3.9 ({@code kafka.zk.ZkData} is the reference). The codecs
 * convert between bytes and records, and do not access a store.
 */
@NullMarked
package io.barnabas.coordination.znode;

import org.jspecify.annotations.NullMarked;
