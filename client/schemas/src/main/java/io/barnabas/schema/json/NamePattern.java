package io.barnabas.schema.json;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Regular expressions for the names of properties. They are untrusted input, so their size and run time are limited. */
final class NamePattern {
    private static final int MAX_PATTERN_CHARS = 1000;
    private static final int MAX_STEPS = 100_000;

    private NamePattern() {}

    /** @throws UndecidableException if the pattern cannot be used */
    static boolean matches(String pattern, String name) {
        if (pattern.length() > MAX_PATTERN_CHARS) {
            throw new UndecidableException(
                    "the pattern of a property has more than " + MAX_PATTERN_CHARS + " characters");
        }
        try {
            return Pattern.compile(pattern)
                    .matcher(new CountedText(name, new int[1]))
                    .find();
        } catch (PatternSyntaxException e) {
            throw new UndecidableException("the pattern '" + pattern + "' is not supported");
        }
    }

    /** A text that can only be read so many times. Expressions with nested repetitions would read it almost forever. */
    private record CountedText(String text, int[] steps) implements CharSequence {
        @Override
        public char charAt(int index) {
            if (++steps[0] > MAX_STEPS) {
                throw new UndecidableException("the pattern of a property takes too long to match");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
