/** The web console, in a real browser and behind a proxy. */
package io.barnabas.tests.integration.console;
