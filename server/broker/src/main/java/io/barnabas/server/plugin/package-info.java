/**
 * Runs third-party plugins so that they cannot hang the broker: on bounded pools, with a time limit for each call. The ports that
 * plugins implement are in the packages that use them. Their adapters are in the module {@code server/plugins}.
 */
package io.barnabas.server.plugin;
