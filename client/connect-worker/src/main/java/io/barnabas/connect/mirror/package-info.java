/** Keeps MirrorMaker from storing encrypted topics in clear text, and from losing the settings of a topic. */
@NullMarked
package io.barnabas.connect.mirror;

import org.jspecify.annotations.NullMarked;
