/**
 * The logs of the hosted partitions: their creation with the topics' settings, their deletion, and moves between log
 * directories.
 */
@NullMarked
package io.barnabas.server.replica.logs;

import org.jspecify.annotations.NullMarked;
