package io.barnabas.common;

import java.util.regex.Pattern;

/** Prepares text from clients for the log. */
public final class LogText {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private LogText() {}

    /** Replaces line breaks and other control characters with their codes, so that a client cannot forge a log line. */
    public static String escape(String text) {
        return CONTROL.matcher(String.valueOf(text))
                .replaceAll(
                        found -> String.format("\\\\u%04x", (int) found.group().charAt(0)));
    }
}
