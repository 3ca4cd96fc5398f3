package io.barnabas.storage.space;

import java.io.IOException;

/** Recognises errors of the operating system that mean a lack of disk space or file descriptors, and not a broken disk. */
public final class NoSpace {
    private static final int MAX_CAUSES = 8;

    /** Thrown when data may have been lost, as after a failed fsync. A full volume as the cause does not change that. */
    public static final class ForceFailedException extends IOException {
        private static final long serialVersionUID = 1L;

        public ForceFailedException(String message, IOException cause) {
            super(message, cause);
        }
    }

    private NoSpace() {}

    /**
     * Whether a write, or the creation of a file, found no room and can be repeated later. Judged by the system's words
     * (ENOSPC, EDQUOT, or those of {@link #lacksDescriptors}).
     */
    public static boolean isIn(IOException failure) {
        return says(failure, "No space left on device")
                || says(failure, "Disk quota exceeded")
                || lacksDescriptors(failure);
    }

    /** Whether a file could not be opened because the process or the system has too many open (EMFILE, ENFILE). */
    public static boolean lacksDescriptors(IOException failure) {
        // The second text is that of musl.
        return says(failure, "Too many open files") || says(failure, "No file descriptors available");
    }

    private static boolean says(IOException failure, String text) {
        if (isForce(failure)) {
            return false;
        }
        Throwable each = failure;
        for (int i = 0; each != null && i < MAX_CAUSES; i++) {
            String message = each.getMessage();
            if (message != null && message.contains(text)) {
                return true;
            }
            each = each.getCause();
        }
        return false;
    }

    /** Whether an fsync has failed. Such a failure never counts as only a full volume. */
    static boolean isForce(IOException failure) {
        Throwable each = failure;
        for (int i = 0; each != null && i < MAX_CAUSES; i++) {
            if (each instanceof ForceFailedException) {
                return true;
            }
            each = each.getCause();
        }
        return false;
    }
}
