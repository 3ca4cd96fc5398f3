package io.barnabas.server.network.frame;

/** Grants memory for the frames of one connection. It is called on that connection's thread. */
public interface FrameMemory {
    /** Grants everything: for peers that are trusted not to announce more than they need. */
    FrameMemory UNLIMITED = new FrameMemory() {
        @Override
        public boolean reserve(int bytes, int frameBytes) {
            return true;
        }

        @Override
        public void release(int bytes) {}
    };

    /** The bytes that a frame must have reserved before its buffer grows to {@code bufferBytes}. They are at least that many. */
    default int reservationFor(int bufferBytes, int frameBytes) {
        return bufferBytes;
    }

    /** Whether other connections wait for the memory that a frame of this size would use. */
    default boolean isWanted(int frameBytes) {
        return false;
    }

    /**
     * Requests {@code bytes} more for a frame of {@code frameBytes}. If it returns false, the connection stops reading
     * and repeats the request when it is notified of free memory.
     */
    boolean reserve(int bytes, int frameBytes);

    /** Gives back bytes that were granted. */
    void release(int bytes);
}
