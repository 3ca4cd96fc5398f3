/** The deterministic rules of tiered storage: the replay of its metadata, which segments belong to a log, and when they expire. */
@NullMarked
package io.barnabas.feature.tier.rules;

import org.jspecify.annotations.NullMarked;
