/**
 * Share groups (KIP-932), in three parts. The group coordinator keeps their members, so it is created after the state that it needs and before
 * the APIs that need it.
 */
package io.barnabas.feature.share;
