/**
 * Operations on files that differ between operating systems.
 *
 * <p>The file port of the storage is the JDK's {@link java.nio.file.FileSystem}. Every path is derived from the path of
 * a log directory, and is used only with {@code Files} and {@code FileChannel}. So the file system of that path gets
 * every operation. {@code Path.of}, {@code Path.toFile} and the files of {@code java.io} would bypass it.
 */
@NullMarked
package io.barnabas.storage.file;

import org.jspecify.annotations.NullMarked;
