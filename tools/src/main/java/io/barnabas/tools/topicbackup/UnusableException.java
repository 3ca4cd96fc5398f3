package io.barnabas.tools.topicbackup;

import io.barnabas.common.NewerFormatException;
import io.barnabas.tools.CommandFailure;
import java.nio.file.NoSuchFileException;

/** Reports an object of a backup, or a plan, that is missing, has changed, or has a newer format. */
final class UnusableException extends CommandFailure {
    private static final long serialVersionUID = 1L;

    UnusableException(String name, String reason) {
        this(name, reason, null);
    }

    UnusableException(String name, String reason, String hint) {
        super(name + " cannot be used: " + reason + ".", hint, null);
    }

    UnusableException(String name, NoSuchFileException cause) {
        super(name + " cannot be used: it is missing.", null, cause);
    }

    UnusableException(NewerFormatException cause) {
        super(cause.getMessage(), null, cause);
    }

    boolean isMissing() {
        return getCause() instanceof NoSuchFileException;
    }

    /** Whether the object is intact, and a newer release can read it. */
    boolean isNewer() {
        return getCause() instanceof NewerFormatException;
    }
}
