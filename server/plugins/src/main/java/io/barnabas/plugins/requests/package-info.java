/** Adapters for the plugins that take part in requests: authorizers, policies and quota callbacks. */
package io.barnabas.plugins.requests;
