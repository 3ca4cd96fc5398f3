/** SASL callback handlers, logins, JAAS modules and principal builders. */
package io.barnabas.plugins.login;
