/** Third-party plugins in brokers of both kinds. Our own examples are in {@code tests/plugins}. */
package io.barnabas.tests.integration.plugins;
