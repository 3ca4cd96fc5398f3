package io.barnabas.server.security.listener;

import io.barnabas.common.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Maps the distinguished name of a certificate to the name of a principal, by {@code ssl.principal.mapping.rules} (KIP-371). The first rule
 * that matches decides.
 */
public final class CertificateNames implements UnaryOperator<String> {
    private static final String KEY = "ssl.principal.mapping.rules";
    private static final Pattern RULE = Pattern.compile("RULE:((?:\\\\.|[^\\\\/])*)/((?:\\\\.|[^\\\\/])*)/([LU]?)");
    private static final Pattern GROUP = Pattern.compile("\\$(\\d)");

    /** One rule. The pattern is null for DEFAULT. */
    private record Rule(Pattern pattern, String replacement, String letterCase) {}

    private final List<Rule> rules = new ArrayList<>();

    /**
     * Parses the rules.
     *
     * @throws ConfigException if a rule has another form
     */
    public CertificateNames(String text) {
        String rest = text.trim();
        while (!rest.isEmpty()) {
            Matcher rule = RULE.matcher(rest);
            if (rest.startsWith("DEFAULT")) {
                rules.add(new Rule(null, null, ""));
                rest = rest.substring("DEFAULT".length());
            } else if (rule.lookingAt()) {
                rules.add(new Rule(compile(rule.group(1), text), rule.group(2), rule.group(3)));
                rest = rest.substring(rule.end());
            }
            rest = rest.trim();
            if (rest.startsWith(",")) {
                rest = rest.substring(1).trim();
            } else if (!rest.isEmpty()) {
                throw invalid(text);
            }
        }
    }

    private static Pattern compile(String pattern, String text) {
        try {
            return Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            throw ConfigException.invalidValue(KEY, text, e.getMessage());
        }
    }

    private static ConfigException invalid(String text) {
        return ConfigException.invalidValue(
                KEY, text, "rules are DEFAULT or RULE:pattern/replacement/, with L or U at the end");
    }

    /**
     * Returns the principal's name for a distinguished name.
     *
     * @throws IllegalArgumentException if no rule matches, or its replacement cannot be used
     */
    @Override
    public String apply(String distinguishedName) {
        for (Rule rule : rules) {
            if (rule.pattern() == null) {
                return distinguishedName;
            }
            Matcher matcher = rule.pattern().matcher(distinguishedName);
            if (matcher.matches()) {
                String name = replace(matcher, rule.replacement());
                return switch (rule.letterCase()) {
                    case "L" -> name.toLowerCase(Locale.ENGLISH);
                    case "U" -> name.toUpperCase(Locale.ENGLISH);
                    default -> name;
                };
            }
        }
        throw new IllegalArgumentException(
                "No rules apply to " + distinguishedName + ", rules " + rules.size() + " in " + KEY);
    }

    private static String replace(Matcher matcher, String replacement) {
        int groups = matcher.groupCount();
        StringBuilder escaped = new StringBuilder(replacement);
        Matcher reference = GROUP.matcher(replacement);
        while (groups > 0 && reference.find()) {
            if (Integer.parseInt(reference.group(1)) > groups) {
                // A reference to a missing group is text. The position does not count earlier insertions, so a second
                // such reference refuses the client. Apache's brokers refuse it too.
                escaped.insert(reference.start(), '\\');
            }
        }
        try {
            return matcher.replaceAll(escaped.toString());
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("A rule in " + KEY + " is wrong: " + e.getMessage(), e);
        }
    }
}
