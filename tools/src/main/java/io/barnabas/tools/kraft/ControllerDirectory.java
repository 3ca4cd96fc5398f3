package io.barnabas.tools.kraft;

import io.barnabas.common.record.Compression;
import io.barnabas.common.record.ControlRecordType;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.storage.file.PlatformFiles;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.segment.LogFileNames;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** The metadata log directory of a new KRaft controller. Only its owner can read it, because a snapshot has secrets in clear text. */
record ControllerDirectory(int id, Path dir) {

    /** The first snapshot. It ends at offset 1, in epoch 1. */
    private static final String SNAPSHOT = "00000000000000000001-0000000001.checkpoint";

    private static final String PART = SNAPSHOT + ".part";
    private static final int EPOCH = 1;

    /** The size at which a batch ends. KRaft reads batches of up to 8 MiB. */
    private static final int BATCH_BYTES = 512 * 1024;

    private static final Set<String> OWN_FILES = Set.of(
            BrokerMetadataCheckpoint.NAME,
            BrokerMetadataCheckpoint.NAME + ".tmp",
            MetaFile.METADATA_LOG,
            SNAPSHOT,
            PART);

    static ControllerDirectory in(Path output, int id) {
        return new ControllerDirectory(id, output.resolve("controller-" + id));
    }

    boolean isEmpty() throws IOException {
        return names(dir).isEmpty();
    }

    /** Whether it holds only what this export has written, completely or in part. */
    boolean hasOnlyFilesOf(KRaftExport export) throws IOException {
        return OWN_FILES.containsAll(names(dir))
                && OWN_FILES.containsAll(names(dir.resolve(MetaFile.METADATA_LOG)))
                && (!Files.exists(dir.resolve(BrokerMetadataCheckpoint.NAME)) || new MetaFile(dir).isOf(export));
    }

    boolean isCompleteFor(KRaftExport export) throws IOException {
        return new MetaFile(dir).isOf(export)
                && Files.exists(dir.resolve(MetaFile.METADATA_LOG).resolve(SNAPSHOT));
    }

    private static List<String> names(Path folder) throws IOException {
        return Files.exists(folder) ? LogFileNames.list(folder) : List.of();
    }

    /** Creates the empty directory. */
    void create() {
        try {
            Files.createDirectories(dir);
            restrict(dir, "rwx------");
        } catch (IOException e) {
            throw new TerseException(
                    "Could not create " + dir + ".", "choose an --output folder that this user may write to.", e);
        }
    }

    /** Writes the snapshot, then {@code meta.properties}, without which no controller starts. Returns when both are on the device. */
    void write(String clusterId, KRaftExport export, List<byte[]> records) throws IOException {
        Path log = Files.createDirectories(dir.resolve(MetaFile.METADATA_LOG));
        Path part = log.resolve(PART);
        try (FileChannel file = FileChannel.open(
                part, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            restrict(part, "rw-------");
            writeSnapshot(file, records, export.timeMs());
            file.force(true);
        }
        PlatformFiles.rename(part, log.resolve(SNAPSHOT));
        PlatformFiles.flushDirectory(log);
        PlatformFiles.flushDirectory(dir);
        new MetaFile(dir).convert(clusterId, id, export);
        PlatformFiles.flushDirectory(dir.toAbsolutePath().getParent());
    }

    private static void writeSnapshot(FileChannel file, List<byte[]> records, long timeMs) throws IOException {
        // Both control records are flexible messages that begin with their version, 0.
        ByteBuffer header = ByteBuffer.allocate(Short.BYTES + Long.BYTES + 1).putLong(Short.BYTES, timeMs);
        ByteBuffer footer = ByteBuffer.allocate(Short.BYTES + 1);
        write(file, batchAt(0).control(true).appendControlRecord(timeMs, ControlRecordType.SNAPSHOT_HEADER, header));
        int next = 0;
        while (next < records.size()) {
            RecordBatchBuilder batch = batchAt(next + 1L);
            while (next < records.size() && batch.uncompressedSizeInBytes() < BATCH_BYTES) {
                batch.append(timeMs, null, records.get(next++));
            }
            write(file, batch);
        }
        write(
                file,
                batchAt(next + 1L)
                        .control(true)
                        .appendControlRecord(timeMs, ControlRecordType.SNAPSHOT_FOOTER, footer));
    }

    private static RecordBatchBuilder batchAt(long offset) {
        return new RecordBatchBuilder(Compression.NONE).baseOffset(offset).partitionLeaderEpoch(EPOCH);
    }

    private static void write(FileChannel file, RecordBatchBuilder batch) throws IOException {
        ByteBuffer bytes = batch.build().buffer();
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    private static void restrict(Path path, String permissions) throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
        }
    }
}
