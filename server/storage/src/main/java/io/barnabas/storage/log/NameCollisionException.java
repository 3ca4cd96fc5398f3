package io.barnabas.storage.log;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import java.nio.file.Path;

/** The KAFKA_STORAGE_ERROR of a log whose folder would be that of another topic. The log directory stays online. */
public final class NameCollisionException extends ApiException {
    private static final long serialVersionUID = 1L;

    NameCollisionException(String name, Path other) {
        super(
                Errors.KAFKA_STORAGE_ERROR,
                name + " collides with " + other + ", because this disk ignores case. Delete the topic that you do"
                        + " not need. See \"Disks that ignore case\" in docs/repair/disks.md");
    }
}
