/** The page with the load that each client causes. */
package io.barnabas.console.clients;
