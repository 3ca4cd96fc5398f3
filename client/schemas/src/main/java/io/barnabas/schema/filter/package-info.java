/** Selects records by expressions in the Common Expression Language (CEL). Only the console uses it. */
package io.barnabas.schema.filter;
