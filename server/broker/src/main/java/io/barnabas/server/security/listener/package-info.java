/** The security of the connections of listeners and of the links to other brokers. */
package io.barnabas.server.security.listener;
