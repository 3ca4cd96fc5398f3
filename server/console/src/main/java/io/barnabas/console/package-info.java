/** Assembles the HTTP endpoints of a broker. Nothing here is loaded unless {@code barnabas.http.listener} is set. */
package io.barnabas.console;
