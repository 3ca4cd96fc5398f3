/**
 * The consumer protocol of KIP-848. {@code ConsumerProtocol} is the entry. A partition goes to its next owner only after the
 * previous one has given it up ({@code Reconciliation}). Classic members can be in such a group while an application changes its
 * protocol ({@code Migration}, {@code ClassicMembers}).
 */
@NullMarked
package io.barnabas.feature.group.rules.consumer;

import org.jspecify.annotations.NullMarked;
