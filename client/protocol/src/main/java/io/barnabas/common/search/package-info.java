/** Decodes and filters records, and writes them as lines of JSON, in the same way for the web console and the console consumer. */
package io.barnabas.common.search;
