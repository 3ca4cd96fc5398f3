/** Fetches of consumers and followers: which partitions they read, how far, and how long they wait. */
@NullMarked
package io.barnabas.server.replica.reads;

import org.jspecify.annotations.NullMarked;
