/** The assignors that run in the broker. They are pure functions, and may take long, so they do not run in a shard's event. */
@NullMarked
package io.barnabas.feature.group.rules.assignor;

import org.jspecify.annotations.NullMarked;
