/** The handlers of logins, ACLs, SCRAM credentials and delegation tokens. */
package io.barnabas.server.handler.security;
