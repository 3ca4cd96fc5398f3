package io.barnabas.storage.log.segment;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.Time;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/** A segment on which a tool can run the checks of recovery. {@link TrustedPart#find} then changes none of its files. */
public record ReadOnlySegment(LogSegment segment) implements Closeable {
    /** Has the default of {@code index.interval.bytes}, because the files do not tell the topic's value. */
    private static final SegmentConfig CONFIG = new SegmentConfig(0, 4096, 0, 0, Time.SYSTEM);

    /** Opens a segment that is not encrypted. */
    public static ReadOnlySegment open(long baseOffset, Function<String, Path> fileOfSuffix) throws IOException {
        LogFile log = LogFile.readOnly(fileOfSuffix.apply(LogFileNames.LOG));
        LogSegment segment = new LogSegment(requireNonNull(log.path().getParent()), baseOffset, CONFIG, log, "");
        segment.offsetIndex().useReadOnly(fileOfSuffix.apply(LogFileNames.INDEX));
        segment.timeIndex().useReadOnly(fileOfSuffix.apply(LogFileNames.TIME_INDEX));
        segment.txnIndex().useReadOnly(fileOfSuffix.apply(LogFileNames.TXN_INDEX));
        return new ReadOnlySegment(segment);
    }

    @Override
    public void close() throws IOException {
        segment.closeHandlers();
    }
}
