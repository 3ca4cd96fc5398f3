/** The server's side of a SASL exchange, which every mechanism builds on, and that of SCRAM. */
package io.barnabas.server.security.mechanism;
