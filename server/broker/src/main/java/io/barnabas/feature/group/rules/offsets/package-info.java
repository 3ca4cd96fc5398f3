/** Committed offsets and their retention. Only replay changes them. The code does not know members or requests. */
@NullMarked
package io.barnabas.feature.group.rules.offsets;

import org.jspecify.annotations.NullMarked;
