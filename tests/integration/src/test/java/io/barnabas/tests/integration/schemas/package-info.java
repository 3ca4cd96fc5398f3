/** The schema registry, and the broker and commands that use it. */
package io.barnabas.tests.integration.schemas;
