/** The export of a stopped cluster to Apache Kafka 4. */
package io.barnabas.tests.integration.export;
