package io.barnabas.common.acl;

import java.util.Optional;

/**
 * The resources to which an ACL applies.
 *
 * @param resourceType the type of all of them
 * @param name a name, a prefix, or {@link #WILDCARD}
 * @param patternType LITERAL or PREFIXED
 */
public record ResourcePattern(ResourceType resourceType, String name, PatternType patternType) {
    /** The literal name that stands for all resources of the type. */
    public static final String WILDCARD = "*";

    /** All of the resources with this name, or all of the type for {@link #WILDCARD}. */
    public static ResourcePattern literal(ResourceType type, String name) {
        return new ResourcePattern(type, name, PatternType.LITERAL);
    }

    /** Explains the likely mistake if the name ends with an asterisk that is not a wildcard. A denial would then protect nothing. */
    public Optional<String> warning() {
        boolean isWildcard = patternType == PatternType.LITERAL && name.equals(WILDCARD);
        return name.endsWith(WILDCARD) && !isWildcard
                ? Optional.of(
                        "The * in " + this + " is an ordinary character. Only the literal name * matches all resources,"
                                + " and a prefix needs no *.")
                : Optional.empty();
    }

    /** Uses the format of Apache's commands and logs. */
    @Override
    public String toString() {
        return "ResourcePattern(resourceType=" + resourceType + ", name=" + name + ", patternType=" + patternType + ")";
    }
}
