/**
 * The free space on the volumes of log directories: how much is left, who may still use it, and which errors mean that
 * there is none. The same for the file descriptors of the process.
 *
 * <p>{@code storage.log} decides how a log reacts to a full volume.
 */
@NullMarked
package io.barnabas.storage.space;

import org.jspecify.annotations.NullMarked;
