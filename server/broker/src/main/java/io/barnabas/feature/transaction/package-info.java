/** Transactions and producer ids. {@code TransactionFeature} is the entry. */
package io.barnabas.feature.transaction;
