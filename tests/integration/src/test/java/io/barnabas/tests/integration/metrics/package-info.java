/** Checks that monitoring for Apache's brokers works with ours. */
package io.barnabas.tests.integration.metrics;
