/**
 * The base of all commands, on Picocli: the syntax of their options, their help, their usage errors and their exit codes. A command
 * extends {@link io.barnabas.cli.BaseCommand}.
 */
package io.barnabas.cli;
