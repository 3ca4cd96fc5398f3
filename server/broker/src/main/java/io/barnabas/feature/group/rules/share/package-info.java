/**
 * The members of share groups (KIP-932). Members may have the same partitions, so each gets its target at once. The records that
 * they have consumed are not known here, but in {@code io.barnabas.feature.share}.
 */
@NullMarked
package io.barnabas.feature.group.rules.share;

import org.jspecify.annotations.NullMarked;
