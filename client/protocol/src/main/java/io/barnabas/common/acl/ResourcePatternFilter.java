package io.barnabas.common.acl;

/**
 * Selects resource patterns.
 *
 * @param resourceType ANY for all types
 * @param name null for all names
 * @param patternType ANY for patterns with exactly this name, MATCH for all that apply to a resource of this name
 */
public record ResourcePatternFilter(ResourceType resourceType, String name, PatternType patternType) {
    /** Selects all patterns. */
    public static final ResourcePatternFilter ANY = new ResourcePatternFilter(ResourceType.ANY, null, PatternType.ANY);

    /** Selects this pattern only. */
    public static ResourcePatternFilter of(ResourcePattern pattern) {
        return new ResourcePatternFilter(pattern.resourceType(), pattern.name(), pattern.patternType());
    }

    /** Whether the filter selects the pattern. */
    public boolean matches(ResourcePattern pattern) {
        if (resourceType != ResourceType.ANY && resourceType != pattern.resourceType()) {
            return false;
        }
        if (patternType.isSpecific() && patternType != pattern.patternType() || patternType == PatternType.UNKNOWN) {
            return false;
        }
        if (name == null || name.equals(pattern.name())) {
            return true;
        }
        return patternType == PatternType.MATCH
                && (pattern.patternType() == PatternType.PREFIXED
                        ? name.startsWith(pattern.name())
                        : pattern.name().equals(ResourcePattern.WILDCARD));
    }

    /** The only pattern that this filter can select, or null if there can be several. */
    public ResourcePattern onlyPattern() {
        return resourceType == ResourceType.ANY || name == null || !patternType.isSpecific()
                ? null
                : new ResourcePattern(resourceType, name, patternType);
    }

    /** Uses the format of Apache's commands, which show a pattern here. */
    @Override
    public String toString() {
        return "ResourcePattern(resourceType=" + resourceType + ", name=" + (name == null ? "<any>" : name)
                + ", patternType=" + patternType + ")";
    }
}
