/** The handlers of transactions and producer ids. */
package io.barnabas.feature.transaction.handler;
