package io.barnabas.storage.log;

import java.io.IOException;

/** Reads something from the files of a log. */
@FunctionalInterface
interface FileRead<T> {
    T run() throws IOException;
}
