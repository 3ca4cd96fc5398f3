package io.barnabas.sql.format;

import org.apache.flink.runtime.throwable.ThrowableAnnotation;
import org.apache.flink.runtime.throwable.ThrowableType;
import org.apache.flink.table.types.logical.LogicalType;

/**
 * A value cannot be read, computed or written unchanged. This ends the statement, because its results would be wrong.
 * The message says how to fix it. Flink must not restart the job, which would meet the same value.
 */
@ThrowableAnnotation(ThrowableType.NonRecoverableError)
public final class UnfitValueException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String problem;

    public UnfitValueException(String message) {
        this(message, "");
    }

    private UnfitValueException(String problem, String declaration) {
        super(problem + declaration);
        this.problem = problem;
    }

    /** The message without the advice to declare other columns, which a job cannot follow. */
    public String problem() {
        return problem;
    }

    /** @param type the type of the column, or of the part of it that has the value */
    public static UnfitValueException of(String value, String column, LogicalType type) {
        return new UnfitValueException(
                "The value " + value + " in the column " + column + " does not fit the type " + type.asSummaryString(),
                ". Declare the columns that you need with CREATE TABLE before the statement,"
                        + " with a wider type for this one. STRING fits every value");
    }
}
