/** The console producer and the console consumer, with their readers and formatters. */
package io.barnabas.tools.console;
