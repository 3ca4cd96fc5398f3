/** Support for request handling: client quotas, metrics, and request logs without secrets. */
package io.barnabas.server.request;
