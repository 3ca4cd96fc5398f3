/**
 * The rules by which the leader of a partition delivers its records to one share group (KIP-932): locks, delivery counts and
 * acknowledgements. Nothing here is thread-safe. A range "from, to" includes its first offset and excludes the second.
 */
@NullMarked
package io.barnabas.feature.share.rules.delivery;

import org.jspecify.annotations.NullMarked;
