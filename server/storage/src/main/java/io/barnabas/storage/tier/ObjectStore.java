package io.barnabas.storage.tier;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.function.Consumer;

/**
 * The objects below the URL of the built-in store: those of a bucket, or the files of a folder. Thread-safe.
 *
 * <p>A key consists of names that are separated by slashes. Every method may block. The message of an exception names cause and cure if
 * they are known, and contains no secret.
 */
public interface ObjectStore extends Closeable {
    /** The bytes of a new object. They may be read several times. */
    @FunctionalInterface
    interface Content {
        InputStream open() throws IOException;
    }

    /**
     * An object in a listing.
     *
     * @param isArchived whether it is in a storage class from which it cannot be read
     */
    record Entry(String key, long sizeBytes, long modifiedMs, boolean isArchived) {
        public Entry(String key, long sizeBytes, long modifiedMs) {
            this(key, sizeBytes, modifiedMs, false);
        }
    }

    /** Writes an object durably. Readers see all of it or nothing. Fails if the content has another size. */
    void put(String key, long sizeBytes, Content content) throws IOException;

    /**
     * Opens a range of an object. The stream is shorter if the object ends within the range. The caller closes it.
     *
     * @param length the number of bytes, at least 1
     * @throws NoSuchFileException if the object does not exist
     */
    InputStream get(String key, long position, long length) throws IOException;

    /** Deletes an object if it exists. */
    void delete(String key) throws IOException;

    /**
     * Lists objects at any depth, in no particular order.
     *
     * @param folder the beginning of their keys, which ends with a slash
     */
    void list(String folder, Consumer<Entry> consumer) throws IOException;

    /** Whether a call of {@link #delete} has only hidden its object, as in a bucket with versioning. */
    default boolean hasKeptVersions() {
        return false;
    }

    /** Whether another place can appear under the same URL at any time, as when a mount goes missing. */
    default boolean isMounted() {
        return false;
    }

    @Override
    default void close() {}
}
