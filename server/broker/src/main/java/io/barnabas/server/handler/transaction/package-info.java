/** The handlers of transactions and producer ids. */
package io.barnabas.server.handler.transaction;
