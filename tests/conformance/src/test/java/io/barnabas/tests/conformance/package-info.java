/**
 * Runs third-party clients against a broker that the scripts start, and compares their results. A client that is not installed is
 * reported as skipped. The examples for users run here too.
 */
package io.barnabas.tests.conformance;
