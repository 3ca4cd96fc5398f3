package io.barnabas.storage.producer;

import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Path;

/** Finds the snapshots of a directory, as the loading of a log does. */
final class SnapshotFiles {
    private SnapshotFiles() {}

    static ProducerSnapshots in(Path directory) throws IOException {
        return new ProducerSnapshots(
                directory,
                LogFileNames.list(directory).stream()
                        .filter(name -> name.endsWith(ProducerSnapshots.SUFFIX))
                        .map(LogFileNames::offset)
                        .toList());
    }
}
