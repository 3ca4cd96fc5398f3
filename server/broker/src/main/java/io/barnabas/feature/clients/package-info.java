/**
 * The load that each client causes. {@code ClientTracker} counts requests on the network threads, in tables of a fixed size.
 * {@code ClientList} adds up the responses of all brokers for the console and for {@code kafka-clients.sh}.
 */
@NullMarked
package io.barnabas.feature.clients;

import org.jspecify.annotations.NullMarked;
