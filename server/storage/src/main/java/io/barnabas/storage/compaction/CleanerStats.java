package io.barnabas.storage.compaction;

/** Counts the records and bytes that one cleaning reads and writes. Not thread-safe. */
public final class CleanerStats {
    private long mapBytesRead;
    private long bytesRead;
    private long messagesRead;
    private long bytesWritten;
    private long messagesWritten;
    private long invalidMessagesRead;
    private long expiredMessages;
    private long heldBytes;

    /** Counts a batch that was read for the map. */
    void indexed(int bytes) {
        mapBytesRead += bytes;
    }

    /** Counts a batch that was checked for removal. */
    void read(int bytes, int messages) {
        bytesRead += bytes;
        messagesRead += messages;
    }

    /** Counts a batch that goes into the cleaned log. */
    void written(int bytes, int messages) {
        bytesWritten += bytes;
        messagesWritten += messages;
    }

    /** Counts a record that was dropped because it has no key. */
    void invalidMessage() {
        invalidMessagesRead++;
    }

    /** Counts a tombstone or marker that was dropped at its delete horizon. */
    void expired() {
        expiredMessages++;
    }

    /** Counts tombstones or a marker that wait for a replica. */
    void held(long bytes) {
        heldBytes += bytes;
    }

    public long expiredMessages() {
        return expiredMessages;
    }

    /** The bytes of the tombstones and markers that wait for a replica. Of those that share a batch with values, only the keys count. */
    public long heldBytes() {
        return heldBytes;
    }

    public long mapBytesRead() {
        return mapBytesRead;
    }

    public long bytesRead() {
        return bytesRead;
    }

    public long messagesRead() {
        return messagesRead;
    }

    public long bytesWritten() {
        return bytesWritten;
    }

    public long messagesWritten() {
        return messagesWritten;
    }

    /** The number of records without a key. They occur in topics that were not compacted from the start. */
    public long invalidMessagesRead() {
        return invalidMessagesRead;
    }
}
