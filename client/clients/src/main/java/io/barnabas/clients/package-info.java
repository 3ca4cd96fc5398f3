/**
 * The common part of producer, consumer and admin client: connections and requests ({@link
 * io.barnabas.clients.NetworkClient}), cluster metadata ({@link io.barnabas.clients.Metadata}), and settings.
 *
 * <p>Sockets are plain {@code java.nio}, because a command-line tool must start in a few hundredths of a second. They need no
 * thread of their own. Code that only one client needs, such as batching or fetching, does not belong here.
 */
package io.barnabas.clients;
