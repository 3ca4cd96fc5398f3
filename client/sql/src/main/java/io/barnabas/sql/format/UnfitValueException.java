package io.barnabas.sql.format;

import org.apache.flink.runtime.throwable.ThrowableAnnotation;
import org.apache.flink.runtime.throwable.ThrowableType;

/**
 * A record that belongs to a table has no correct row. It ends the statement, because results would be wrong without the record.
 * The message names the cure. A restart of the job would meet the same record.
 */
@ThrowableAnnotation(ThrowableType.NonRecoverableError)
public final class UnfitValueException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UnfitValueException(String message) {
        super(message);
    }
}
