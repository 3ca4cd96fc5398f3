/** The command-line tools, their help and their completion. */
package io.barnabas.tests.integration.commands;
