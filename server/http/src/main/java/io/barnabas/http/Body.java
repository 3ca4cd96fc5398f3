package io.barnabas.http;

import java.io.IOException;
import java.io.OutputStream;

/** The content of a response. It is produced while the client takes it, so that a large one needs little memory. */
@FunctionalInterface
public interface Body {
    /**
     * Writes the next part, which should have some ten thousand bytes. Called on the server's event loop.
     *
     * @return whether there are more parts
     */
    boolean writePart(OutputStream out) throws IOException;

    /**
     * Whether the next part can be written without waiting. Called on the server's event loop.
     *
     * @param onReady if it cannot, the body runs this as soon as it can, on any thread
     */
    default boolean isReady(Runnable onReady) {
        return true;
    }

    /** Releases the body's resources. It is called once when no more parts are needed, also if the client has left early. */
    default void close() {}
}
