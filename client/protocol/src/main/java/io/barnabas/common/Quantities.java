package io.barnabas.common;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Writes numbers, sizes and lengths of time for people, in the same way in the console and in commands. */
public final class Quantities {
    /** The units of sizes, which are decimal like those of disks. */
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};

    private static final int UNIT = 1000;

    private Quantities() {}

    /** A number with separators: {@code 1,234,567}. */
    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** A number of things: {@code 1 message}, {@code 1,234 messages}. */
    public static String count(long number, String thing) {
        return count(number) + " " + thing + (number == 1 ? "" : "s");
    }

    /** A size with two or more digits: {@code 512 B}, {@code 1.2 GB}. */
    public static String bytes(long bytes) {
        double size = bytes;
        int unit = 0;
        // 999.5 and more would be shown as 1000.
        while (Math.abs(size) >= UNIT - 0.5 && unit < UNITS.length - 1) {
            size /= UNIT;
            unit++;
        }
        return (unit == 0 ? String.valueOf(bytes) : decimal(size)) + " " + UNITS[unit];
    }

    /** Events per second: {@code 0.25/s}, {@code 1.5/s}, {@code 1,234/s}. */
    public static String rate(double perSecond) {
        return (perSecond > 0 && perSecond < 1 ? String.format(Locale.ROOT, "%.2f", perSecond) : decimal(perSecond))
                + "/s";
    }

    /** A length of time in its largest unit: {@code 15 ms}, {@code 12 s}, {@code 3 min}, {@code 5 h}, {@code 8 days}. */
    public static String duration(long ms) {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(ms);
        long minutes = TimeUnit.MILLISECONDS.toMinutes(ms);
        long hours = TimeUnit.MILLISECONDS.toHours(ms);
        long days = TimeUnit.MILLISECONDS.toDays(ms);
        if (seconds < 1) {
            return ms + " ms";
        } else if (minutes < 1) {
            return seconds + " s";
        } else if (hours < 1) {
            return minutes + " min";
        } else if (days < 2) {
            return hours + " h";
        }
        return count(days) + " days";
    }

    /** Formats a number, with one decimal place only for fractions below ten. */
    private static String decimal(double number) {
        return Math.abs(number) < 9.95 && number != Math.rint(number)
                ? String.format(Locale.ROOT, "%.1f", number)
                : count(Math.round(number));
    }
}
