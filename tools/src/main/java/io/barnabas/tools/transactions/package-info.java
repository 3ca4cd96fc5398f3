/** {@code kafka-transactions.sh}: lists and describes transactions, and aborts hanging ones. */
package io.barnabas.tools.transactions;
