/**
 * The durable state of share groups (KIP-932), which is in {@code __share_group_state}. Three parties work together: the group
 * coordinator has the members, the leader of a partition hands out its records, and the share coordinator stores how far that has
 * come.
 */
@NullMarked
package io.barnabas.feature.share.rules.state;

import org.jspecify.annotations.NullMarked;
