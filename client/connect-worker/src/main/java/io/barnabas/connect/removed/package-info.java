/** Refuses the settings that kept data back in Connect 3, and that Connect 4 would ignore. */
@NullMarked
package io.barnabas.connect.removed;

import org.jspecify.annotations.NullMarked;
