/**
 * The transaction coordinator of this broker, the sender of its markers, and the verification of transactions at other
 * coordinators (KIP-890 part 1). The rules are in {@code io.barnabas.feature.transaction.rules}.
 */
package io.barnabas.feature.transaction.coordinator;
