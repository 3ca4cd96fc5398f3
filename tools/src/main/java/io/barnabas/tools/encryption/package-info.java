/** {@code kafka-encryption.sh}: turns encryption at rest on and off, rotates the master key, and shows the state of the replicas. */
package io.barnabas.tools.encryption;
