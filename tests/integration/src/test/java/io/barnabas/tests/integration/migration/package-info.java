/** The way from Apache's brokers to ours and back: the preflight, mixed clusters, rolls and old releases. */
package io.barnabas.tests.integration.migration;
