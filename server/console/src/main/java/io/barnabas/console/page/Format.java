package io.barnabas.console.page;

import io.barnabas.common.Quantities;
import io.barnabas.server.security.ClientText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Formats numbers, sizes and times, in the same way on all pages. */
public final class Format {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int MAX_NAMES = 5;

    private Format() {}

    /** See {@link Quantities#count(long)}. */
    public static String count(long number) {
        return Quantities.count(number);
    }

    /** A count, or nothing for null. */
    public static String known(Long number) {
        return number == null ? "" : count(number);
    }

    /** See {@link Quantities#count(long, String)}. */
    public static String count(long number, String thing) {
        return Quantities.count(number, thing);
    }

    /** See {@link Quantities#bytes}. */
    public static String bytes(long bytes) {
        return Quantities.bytes(bytes);
    }

    /** See {@link Quantities#rate}. */
    public static String rate(double perSecond) {
        return Quantities.rate(perSecond);
    }

    /** See {@link Quantities#duration}. */
    public static String duration(long ms) {
        return Quantities.duration(ms);
    }

    /**
     * How long ago something happened: {@code 12 s ago}.
     *
     * @param ms the time since then. It can be negative if clocks differ
     */
    public static String ago(long ms) {
        return ms < TimeUnit.SECONDS.toMillis(1) ? "now" : duration(ms) + " ago";
    }

    /**
     * A point in time for people, in UTC: {@code 2026-01-31 08:15:00.123}.
     *
     * @param ms the time in ms since 1970
     */
    public static String time(long ms) {
        return TIME.format(Instant.ofEpochMilli(ms));
    }

    /** The same to the minute: {@code 2026-01-31 08:15}. */
    public static String minute(long ms) {
        String time = time(ms);
        return time.substring(0, time.lastIndexOf(':'));
    }

    /**
     * A point in time for the attribute {@code datetime}: {@code 2026-01-31T08:15:00.123Z}.
     *
     * @param ms the time in ms since 1970
     */
    public static String iso(long ms) {
        return Instant.ofEpochMilli(ms).toString();
    }

    /** The first of the names that the user may see, and the number of all others: {@code a, b and 7 more}. */
    public static String some(Stream<String> visible, int count) {
        List<String> names = visible.limit(MAX_NAMES).toList();
        int others = count - names.size();
        return names.isEmpty()
                ? "them"
                : String.join(", ", names) + (others == 0 ? "" : " and " + count(others) + " more");
    }

    /** The text, or its first characters and three dots. */
    public static String cut(String text, int maxChars) {
        return text.length() <= maxChars ? text : ClientText.prefix(text, maxChars) + "...";
    }
}
