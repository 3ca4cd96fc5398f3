/** {@code kafka-kraft-export.sh}: converts a stopped cluster to Apache Kafka 4. See docs/kraft-export.md. */
package io.barnabas.tools.kraft;
