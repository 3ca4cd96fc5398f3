/**
 * Tests of the architecture rules: dependencies between modules, calls that deterministic code must not make, and size limits.
 */
package io.barnabas.tests.architecture;
