/**
 * Sends the same random steps to an Apache Kafka broker and to ours, and compares the responses. A seed determines the steps.
 * Only {@link io.barnabas.tests.integration.comparison.Transcript} replaces values that may differ. For Kafka 4's groups, a
 * {@link io.barnabas.tests.integration.comparison.Script} notes the values that must be equal.
 */
package io.barnabas.tests.integration.comparison;
