package io.barnabas.schema.json;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Regular expressions for the names of properties. They are untrusted input, so their size and run time are limited. */
final class NamePatterns {
    private static final int MAX_PATTERN_CHARS = 1000;
    /** A step takes longer in a long pattern, which can have a large character class. */
    private static final int CHARS_PER_UNIT = 32;

    private static final int UNITS_PER_COMPILED_CHAR = 100;
    /** The supported parts of a pattern: first those that must not be repeated, then the others with their quantifier. */
    private static final Pattern TOKEN = Pattern.compile(
            """
            [|^$] | \\\\[bBAzZ1-9] | \\(\\?(?:[:=!]|<[=!]|<\\w+>|i\\)) | \\(
            | (?: \\\\(?:[pP]\\{[\\w=]+}|u\\p{XDigit}{4}|x\\p{XDigit}{2}|[dDsSwWfnrt\\W_])
                | \\[\\^?+(?:\\\\[^Qc]|[^\\[\\]\\\\])++]
                | [^\\\\\\[?*+{] )
              (?:(?:[?*+]|\\{\\d+(?:,\\d*)?})[?+]?)?""",
            Pattern.COMMENTS);

    private final Map<String, Pattern> compiled = new HashMap<>();
    private final Budget budget;

    NamePatterns(Budget budget) {
        this.budget = budget;
    }

    /** False for a pattern that is too long to check. */
    static boolean isMalformed(String pattern) {
        try {
            if (pattern.length() <= MAX_PATTERN_CHARS) {
                Pattern.compile(pattern);
            }
            return false;
        } catch (PatternSyntaxException e) {
            return true;
        }
    }

    /** @throws UndecidableException if the pattern cannot be used */
    boolean matches(String pattern, String name) {
        try {
            return compiled.computeIfAbsent(pattern, this::compile)
                    .matcher(new CountedText(name, budget, 1 + pattern.length() / CHARS_PER_UNIT))
                    .useTransparentBounds(true)
                    .find();
        } catch (PatternSyntaxException | StackOverflowError e) {
            throw unsupported(pattern);
        }
    }

    /**
     * Puts an empty look-ahead before each part. With transparent bounds it asks for the length of the text, so steps are
     * also counted in a pattern like {@code (|)(|)(|)}, which reads no character.
     */
    private Pattern compile(String pattern) {
        if (pattern.length() > MAX_PATTERN_CHARS) {
            throw new UndecidableException(
                    "the pattern of a property has more than " + MAX_PATTERN_CHARS + " characters");
        }
        budget.spend((long) UNITS_PER_COMPILED_CHAR * pattern.length());
        StringBuilder counted = new StringBuilder();
        Matcher token = TOKEN.matcher(pattern);
        for (int at = 0; at < pattern.length(); at = token.end()) {
            if (!token.region(at, pattern.length()).lookingAt()) {
                throw unsupported(pattern);
            }
            counted.append("(?=)").append(token.group());
        }
        return Pattern.compile(counted.toString());
    }

    private static UndecidableException unsupported(String pattern) {
        return new UndecidableException("the pattern '" + pattern + "' is not supported");
    }

    /** A text that can only be read so many times. Expressions with nested repetitions would read it almost forever. */
    private record CountedText(String text, Budget budget, int unitsPerStep) implements CharSequence {
        @Override
        public char charAt(int index) {
            budget.spend(unitsPerStep);
            return text.charAt(index);
        }

        @Override
        public int length() {
            budget.spend(unitsPerStep);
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
