package io.barnabas.feature.group.coordinator;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.MetadataImage;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A member's regular expression. RE2/J matches in linear time, but it expands counted repetitions without a limit, and it
 * recurses. So expressions are bounded here. Nothing in this class may run on a network thread.
 */
public final class TopicPattern {
    /** The limit for the estimated number of instructions of the compiled expression. */
    private static final long MAX_SIZE = 50_000;

    private static final long MAX_SEARCH_NS = TimeUnit.SECONDS.toNanos(10);
    private static final Pattern COUNTED = Pattern.compile("\\{(\\d{1,4})(?:,(\\d{0,4}))?\\}");

    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z-]*i");
    private static final Pattern BEYOND_ASCII = Pattern.compile("[^\\x00-\\x7f]|\\\\x\\{");

    private final Pattern pattern;

    /** @throws ApiException INVALID_REGULAR_EXPRESSION */
    public TopicPattern(String regex) {
        pattern = compile(regex);
    }

    /**
     * Compiles an expression, and refuses one that is invalid or too large. The console's filters use it, too.
     *
     * @throws ApiException INVALID_REGULAR_EXPRESSION
     */
    public static Pattern compile(String regex) {
        if (isTooLarge(regex)) {
            throw invalid("its length, multiplied by all counts that follow a group, exceeds " + MAX_SIZE
                    + ". Repeat a character class instead of a group, or use + or *");
        }
        // RE2/J 1.8 never finishes folding the case of some letters, such as U+1C80. No topic name has one.
        if (IGNORES_CASE.matcher(regex).find() && BEYOND_ASCII.matcher(regex).find()) {
            throw invalid("with the flag i, it may have only ASCII characters and no \\x{...}");
        }
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw invalid(e.getDescription());
        } catch (StackOverflowError e) {
            throw invalid("it is nested too deeply");
        }
    }

    /**
     * Whether the compiled expression may exceed the limit. It errs on the safe side: a repetition of anything but a single character
     * counts as one of the whole expression.
     */
    private static boolean isTooLarge(String regex) {
        double size = regex.length();
        double factor = 1;
        for (Matcher counted = COUNTED.matcher(regex); counted.find(); ) {
            String most = counted.group(2) == null || counted.group(2).isEmpty() ? counted.group(1) : counted.group(2);
            int count = Math.max(1, Integer.parseInt(most));
            if (counted.start() > 0 && ")E".indexOf(regex.charAt(counted.start() - 1)) >= 0) {
                factor *= count;
            } else {
                size += count;
            }
        }
        return size * factor > MAX_SIZE;
    }

    /**
     * Returns the topics whose whole name matches.
     *
     * @throws ApiException INVALID_REGULAR_EXPRESSION if that takes more than 10 seconds
     */
    public Set<String> topicsIn(MetadataImage image, Time time) {
        long startNs = time.nanoseconds();
        Set<String> topics = new HashSet<>();
        try {
            for (String name : image.topicNames()) {
                if (pattern.matches(name)) {
                    topics.add(name);
                }
                if (time.nanoseconds() - startNs > MAX_SEARCH_NS) {
                    throw invalid("matching it takes too long");
                }
            }
        } catch (StackOverflowError e) {
            throw invalid("it is nested too deeply");
        }
        return topics;
    }

    private static ApiException invalid(String reason) {
        return new ApiException(
                Errors.INVALID_REGULAR_EXPRESSION, "The regular expression (RE2 syntax) is refused: " + reason + ".");
    }
}
