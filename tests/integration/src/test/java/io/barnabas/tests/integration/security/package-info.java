/** Logins, ACLs, the audit log, encryption at rest and erasure. */
package io.barnabas.tests.integration.security;
