/** The handlers of share groups (KIP-932): members, offsets, delivery, and the state in the share coordinator. */
package io.barnabas.feature.share.handler;
