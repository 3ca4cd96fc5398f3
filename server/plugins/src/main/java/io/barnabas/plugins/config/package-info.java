/** The adapters that run before a broker exists: configuration providers, and the check of plugins before a start. */
package io.barnabas.plugins.config;
