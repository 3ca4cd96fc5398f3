package io.barnabas.tools.resources;

import io.barnabas.tools.TerseException;
import java.nio.file.Path;

/** A place in a file, for messages. Lines count from 1. */
record Origin(Path file, int line) {
    TerseException mistake(String message) {
        return new TerseException(this + ": " + message);
    }

    @Override
    public String toString() {
        return file + ":" + line;
    }
}
