/** The third-party classes that take part in the logins of a listener, and the port of their adapter. */
package io.barnabas.server.security.plugin;
