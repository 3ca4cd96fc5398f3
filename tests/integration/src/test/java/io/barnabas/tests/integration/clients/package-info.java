/** Our client library against Apache's broker and ours. */
package io.barnabas.tests.integration.clients;
