package io.barnabas.server.security.kerberos;

import io.barnabas.common.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Maps a Kerberos principal such as {@code alice/host@REALM} to the name of a principal, by {@code sasl.kerberos.principal.to.local.rules}.
 * The first rule that applies decides.
 */
public final class KerberosNames implements UnaryOperator<String> {
    private static final String KEY = "sasl.kerberos.principal.to.local.rules";
    private static final Pattern PRINCIPAL = Pattern.compile("([^/@]*)(?:/([^/@]*))?@([^/@]*)");
    /** RULE:[components:format](filter)s/pattern/replacement/g/L, of which only the first part is needed. */
    private static final Pattern RULE =
            Pattern.compile("RULE:\\[(\\d+):([^\\]]*)\\](?:\\(([^)]*)\\))?(?:s/([^/]*)/([^/]*)/(g)?)?/?([LU])?");

    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d*)");

    /** One rule. The format is null for DEFAULT. */
    private record Rule(
            int components,
            String format,
            Pattern filter,
            Pattern pattern,
            String replacement,
            boolean everywhere,
            String letterCase) {
        /** The short name, or null if this rule is for other principals. */
        String apply(String[] parameters, String defaultRealm) {
            if (format == null) {
                return defaultRealm.equals(parameters[0]) ? parameters[1] : null;
            }
            if (components != parameters.length - 1) {
                return null;
            }
            String base = PARAMETER.matcher(format).replaceAll(found -> {
                int index = Integer.parseInt(found.group(1));
                if (index >= parameters.length) {
                    throw new IllegalArgumentException("A rule in " + KEY + " uses $" + index
                            + ", which a principal with " + components + " components does not have");
                }
                return Matcher.quoteReplacement(parameters[index]);
            });
            if (filter != null && !filter.matcher(base).matches()) {
                return null;
            }
            String name = base;
            if (pattern != null) {
                Matcher matcher = pattern.matcher(base);
                try {
                    name = everywhere ? matcher.replaceAll(replacement) : matcher.replaceFirst(replacement);
                } catch (IndexOutOfBoundsException e) {
                    throw new IllegalArgumentException("A rule in " + KEY + " is wrong: " + e.getMessage(), e);
                }
            }
            // Rules without a filter rely on this to keep out other realms.
            if (name.contains("@") || name.contains("/")) {
                throw new IllegalArgumentException(
                        "A rule in " + KEY + " gives the name " + name + ", which still contains '@' or '/'");
            }
            return switch (letterCase) {
                case "L" -> name.toLowerCase(Locale.ENGLISH);
                case "U" -> name.toUpperCase(Locale.ENGLISH);
                default -> name;
            };
        }
    }

    private final List<Rule> rules = new ArrayList<>();
    private final String defaultRealm;

    /**
     * @param texts the rules
     * @param defaultRealm the realm whose principals keep their first component as their name
     * @throws ConfigException if a rule has another form
     */
    public KerberosNames(List<String> texts, String defaultRealm) {
        this.defaultRealm = defaultRealm;
        for (String text : texts) {
            rules.add(parse(text.trim()));
        }
    }

    private static Rule parse(String text) {
        if (text.equals("DEFAULT")) {
            return new Rule(0, null, null, null, null, false, "");
        }
        Matcher rule = RULE.matcher(text);
        if (!rule.matches()) {
            throw ConfigException.invalidValue(
                    KEY,
                    text,
                    "a rule is DEFAULT or RULE:[n:string](regexp)s/pattern/replacement/, with g, /L or /U at the end");
        }
        try {
            return new Rule(
                    Integer.parseInt(rule.group(1)),
                    rule.group(2),
                    rule.group(3) == null ? null : Pattern.compile(rule.group(3)),
                    rule.group(4) == null ? null : Pattern.compile(rule.group(4)),
                    rule.group(5),
                    rule.group(6) != null,
                    rule.group(7) == null ? "" : rule.group(7));
        } catch (PatternSyntaxException e) {
            throw ConfigException.invalidValue(KEY, text, e.getMessage());
        }
    }

    /**
     * Returns the short name of a Kerberos principal.
     *
     * @throws IllegalArgumentException if the text is no principal, or the rules give it no valid name
     */
    @Override
    public String apply(String principal) {
        if (!principal.contains("@")) {
            return principal;
        }
        Matcher parts = PRINCIPAL.matcher(principal);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Malformed Kerberos name: " + principal);
        }
        String[] parameters = parts.group(2) == null
                ? new String[] {parts.group(3), parts.group(1)}
                : new String[] {parts.group(3), parts.group(1), parts.group(2)};
        for (Rule rule : rules) {
            String name = rule.apply(parameters, defaultRealm);
            if (name != null) {
                return name;
            }
        }
        throw new IllegalArgumentException("No rules apply to " + principal + " in " + KEY);
    }
}
