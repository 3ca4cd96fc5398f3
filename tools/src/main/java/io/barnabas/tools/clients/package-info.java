/** {@code kafka-clients.sh}: the load that each client causes, and the clients that Kafka 4 would refuse. */
package io.barnabas.tools.clients;
