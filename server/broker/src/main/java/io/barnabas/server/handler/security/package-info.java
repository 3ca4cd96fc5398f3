/** The handlers of logins, ACLs and SCRAM credentials. */
package io.barnabas.server.handler.security;
