/**
 * The examples of {@code docs/develop/test-kit.md}. Their names end in {@code Test}, so that Maven runs them in a reader's project. Here, Failsafe runs them
 * instead of Surefire, because they need the packaged test kit.
 */
package io.barnabas.tests.testkit.examples;
