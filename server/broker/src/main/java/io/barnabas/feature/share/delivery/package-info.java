/**
 * Delivers the records of this broker's partitions to share groups (KIP-932). It connects the rules of
 * {@link io.barnabas.feature.share.rules.delivery} with the log, the clock and the share coordinators, and keeps the sessions of the members.
 */
package io.barnabas.feature.share.delivery;
