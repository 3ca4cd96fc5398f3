/**
 * The classic group protocol: members join, and one of them assigns the partitions. {@code ClassicProtocol} is the entry,
 * and {@code ClassicGroupState} shows the state machine.
 */
@NullMarked
package io.barnabas.feature.group.rules.classic;

import org.jspecify.annotations.NullMarked;
