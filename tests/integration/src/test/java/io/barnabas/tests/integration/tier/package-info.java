/** Tiered storage, with a plugin and with the built-in store. */
package io.barnabas.tests.integration.tier;
