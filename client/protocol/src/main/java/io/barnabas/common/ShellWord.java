package io.barnabas.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;

/** Quotes names and paths in commands that a person copies into a shell. Any client can name a group {@code a; rm -r ~}. */
public final class ShellWord {
    /** An equals sign at the start makes zsh look for a program. */
    private static final Pattern PLAIN = Pattern.compile("(?!=)[\\w@%+=:,./-]+");

    private ShellWord() {}

    /** Returns the text of the value as one argument, with quotes only if it needs them. */
    public static String quote(Object value) {
        String text = String.valueOf(value);
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        if (text.chars().noneMatch(Character::isISOControl)) {
            return "'" + text.replace("'", "'\\''") + "'";
        }
        // Control characters cannot be copied from a screen, and a terminal would obey them when they are pasted.
        StringBuilder word = new StringBuilder("$'");
        for (byte octet : text.getBytes(UTF_8)) {
            boolean isLiteral = octet >= ' ' && octet <= '~' && octet != '\'' && octet != '\\';
            word.append(isLiteral ? Character.toString(octet) : String.format("\\%03o", octet));
        }
        return word.append('\'').toString();
    }
}
