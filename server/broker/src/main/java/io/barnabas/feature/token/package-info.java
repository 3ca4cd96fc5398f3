/**
 * Delegation tokens (KIP-48, KIP-373): short-lived credentials that a client creates for others, such as the tasks of a
 * job, so that they need no password.
 */
package io.barnabas.feature.token;
