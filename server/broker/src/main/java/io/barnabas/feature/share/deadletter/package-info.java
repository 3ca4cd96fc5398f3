/** Writes the records that a share group gives up to its dead-letter topic (KIP-1191). */
package io.barnabas.feature.share.deadletter;
