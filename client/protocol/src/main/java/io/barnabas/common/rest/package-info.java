/** The HTTP client for REST APIs: the schema registry, Kafka Connect and OAuth providers. */
package io.barnabas.common.rest;
