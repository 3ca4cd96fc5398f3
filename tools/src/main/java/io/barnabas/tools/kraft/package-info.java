/** {@code kafka-kraft-export.sh}: converts a stopped cluster to Apache Kafka 4. See docs/migrate/kafka-4-export.md. */
package io.barnabas.tools.kraft;
