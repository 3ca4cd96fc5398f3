/** Tests that use the test kit as an application would. The examples in {@code docs/testing.md} come from here. */
package io.barnabas.tests.testkit;
