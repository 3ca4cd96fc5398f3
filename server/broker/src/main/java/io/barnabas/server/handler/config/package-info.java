/** The handlers that describe and change settings, log levels and client quotas. */
package io.barnabas.server.handler.config;
