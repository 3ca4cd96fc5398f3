/** Access control for the REST API: users with passwords, and CORS. */
package io.barnabas.registry.access;
