/**
 * The classes that all group protocols share: the persisted groups and offsets, records, timers, and the result of an
 * event.
 */
package io.barnabas.coordinator.group.common;
