package io.barnabas.console.page;

import io.barnabas.metadata.RetentionFreeze;
import java.time.Duration;
import java.util.Map;
import java.util.StringJoiner;

/** Writes the values of topic settings in words. Unlike {@link Format}, it never rounds, so different values look different. */
public final class SettingText {
    private static final int UNLIMITED = -1;
    /** The value of a local retention setting that means the retention of the whole topic. */
    private static final int INHERITED = -2;

    private static final String UNCONFIRMED = "no limit until confirmed";

    private SettingText() {}

    /**
     * The value for people: {@code 1 day 12 hours}, {@code for ever}, {@code 1.0 MB (1,048,588 bytes)}.
     *
     * @param value null if it is secret
     */
    public static String of(String name, String value) {
        if (value == null || value.isEmpty()) {
            return value == null ? "(secret)" : "(empty)";
        }
        boolean isTime = name.endsWith(".ms");
        if (!isTime && !name.endsWith(".bytes")) {
            return value;
        }
        long number;
        try {
            number = Long.parseLong(value.strip());
        } catch (NumberFormatException e) {
            return value;
        }
        // kafka-backup.sh adds a label to one limit of the freeze.
        if (number >= RetentionFreeze.NO_LIMIT && number < Long.MAX_VALUE) {
            return UNCONFIRMED;
        } else if (number == INHERITED && name.startsWith("local.")) {
            return "as " + name.substring("local.".length());
        } else if (number <= UNLIMITED || number == Long.MAX_VALUE) {
            return name.endsWith("retention.ms") ? "for ever" : "no limit";
        }
        return isTime ? duration(number) : bytes(number);
    }

    /**
     * How long a topic keeps messages: {@code 7 days}, {@code compacted}, {@code 1 hour, up to 1 GB per partition}.
     *
     * @param settings the effective values of the topic
     * @return null if a setting is missing
     */
    public static String retention(Map<String, String> settings) {
        String policy = settings.get("cleanup.policy");
        String retentionMs = settings.get("retention.ms");
        String retentionBytes = settings.get("retention.bytes");
        if (policy == null || retentionMs == null || retentionBytes == null) {
            return null;
        }
        if (Long.parseLong(retentionMs) == RetentionFreeze.NO_LIMIT
                && Long.parseLong(retentionBytes) == RetentionFreeze.NO_LIMIT) {
            return UNCONFIRMED;
        }
        boolean isCompacted = policy.contains("compact");
        if (!policy.contains("delete")) {
            return isCompacted ? "compacted" : "for ever";
        }
        long maxBytes = Long.parseLong(retentionBytes);
        String time = of("retention.ms", retentionMs);
        String size = "up to " + Format.bytes(maxBytes) + " per partition";
        String limits = maxBytes < 0 ? time : Long.parseLong(retentionMs) < 0 ? size : time + ", " + size;
        return isCompacted ? limits + ", compacted" : limits;
    }

    private static String bytes(long bytes) {
        String exact = Format.count(bytes, "byte");
        return bytes < 1000 ? exact : Format.bytes(bytes) + " (" + exact + ")";
    }

    private static String duration(long ms) {
        Duration time = Duration.ofMillis(ms);
        long[] amounts = {time.toDays(), time.toHoursPart(), time.toMinutesPart(), time.toSecondsPart()};
        String[] units = {"day", "hour", "minute", "second"};
        StringJoiner words = new StringJoiner(" ");
        for (int i = 0; i < amounts.length; i++) {
            if (amounts[i] > 0) {
                words.add(Format.count(amounts[i], units[i]));
            }
        }
        if (ms == 0 || time.toMillisPart() > 0) {
            words.add(time.toMillisPart() + " ms");
        }
        return words.toString();
    }
}
