/**
 * Access control lists (ACLs) with the names and numbers of Kafka's protocol.
 * Brokers, clients and tools share them.
 */
package io.barnabas.common.acl;
