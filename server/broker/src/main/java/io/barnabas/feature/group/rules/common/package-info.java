/**
 * The classes that all group protocols share: the persisted groups and offsets, records, timers, and the result of an
 * event.
 */
@NullMarked
package io.barnabas.feature.group.rules.common;

import org.jspecify.annotations.NullMarked;
