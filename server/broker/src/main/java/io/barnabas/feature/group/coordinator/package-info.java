/** The group coordinator of this broker. Its rules are in {@code io.barnabas.coordinator.group}. */
package io.barnabas.feature.group.coordinator;
