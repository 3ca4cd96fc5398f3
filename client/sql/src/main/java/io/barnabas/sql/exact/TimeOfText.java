package io.barnabas.sql.exact;

import io.barnabas.sql.format.TimeText;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.Nullable;

/** Reads a time in the forms that records have, such as 2026-01-01T12:00:05Z. Gives NULL for any other text. */
public final class TimeOfText extends TypedFunction {
    private static final long serialVersionUID = 1;

    private final ZoneId zone;

    /** @param zone the zone of the times that name none */
    TimeOfText(LogicalType result, ZoneId zone) {
        super(result);
        this.zone = zone;
    }

    /** Flink's generated code calls this. */
    public @Nullable Object eval(@Nullable String text) {
        TemporalAccessor time = text == null ? null : TimeText.parse(text);
        boolean isInstant = result instanceof LocalZonedTimestampType;
        if (time instanceof ZonedDateTime zoned) {
            return isInstant ? zoned.toInstant() : LocalDateTime.ofInstant(zoned.toInstant(), zone);
        }
        return isInstant && time instanceof LocalDateTime local
                ? local.atZone(zone).toInstant()
                : time;
    }
}
