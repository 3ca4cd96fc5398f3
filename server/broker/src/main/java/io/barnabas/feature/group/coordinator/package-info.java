/** The group coordinator of this broker. Its rules are in {@code io.barnabas.feature.group.rules}. */
package io.barnabas.feature.group.coordinator;
