package io.barnabas.server.security;

/** Bounds the names that clients choose, where the broker keeps them after the request. */
public final class ClientText {
    /** The longest name that is kept, which is more than that of any topic. The protocol allows 32,767 characters. */
    public static final int MAX_CHARS = 256;

    private static final int KEPT_CHARS = 240;

    private ClientText() {}

    /**
     * Shortens a name to at most {@link #MAX_CHARS} characters. A longer name ends with its hash code, so that it still differs from
     * others. Null stays.
     */
    public static String shorten(String name) {
        return name == null || name.length() <= MAX_CHARS
                ? name
                : prefix(name, KEPT_CHARS) + "..." + Integer.toHexString(name.hashCode());
    }

    /** The start of a longer text. It never ends within a surrogate pair, because JSON parsers such as jq refuse half a pair. */
    public static String prefix(String text, int maxChars) {
        return text.substring(0, Character.isLowSurrogate(text.charAt(maxChars)) ? maxChars - 1 : maxChars);
    }
}
