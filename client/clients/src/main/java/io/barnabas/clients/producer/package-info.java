/**
 * The producer. It collects records in batches per partition. One thread sends the batches in order and retries them if
 * necessary. Sequence numbers prevent duplicates. Code that only a command-line tool needs does not belong here.
 */
package io.barnabas.clients.producer;
