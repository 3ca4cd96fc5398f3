/**
 * Reads the files of a log that no broker has loaded. Unlike a load, it changes no file and needs no settings. It decrypts nothing.
 * {@link io.barnabas.storage.log.stopped.StoppedLog} is the entry.
 */
@NullMarked
package io.barnabas.storage.log.stopped;

import org.jspecify.annotations.NullMarked;
