package io.barnabas.storage.space;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The volume of a directory. */
public interface Volume {
    /** Bytes that this process may still write. */
    long usableBytes() throws IOException;

    /** The size of the volume, in bytes. */
    long totalBytes() throws IOException;

    /** The volume of an existing directory. Each query is one system call. */
    static Volume of(Path directory) {
        return new Volume() {
            private volatile @Nullable FileStore store;

            @Override
            public long usableBytes() throws IOException {
                return store().getUsableSpace();
            }

            @Override
            public long totalBytes() throws IOException {
                return store().getTotalSpace();
            }

            private FileStore store() throws IOException {
                FileStore known = store;
                if (known == null) {
                    // Reads the table of mounts: once.
                    known = Files.getFileStore(directory);
                    store = known;
                }
                return known;
            }
        };
    }
}
