package io.barnabas.clients.admin;

/**
 * Options for describing settings.
 *
 * @param includeSynonyms whether to return the other settings that can define a value
 * @param includeDocumentation whether to include each setting's description
 */
public record DescribeConfigsOptions(boolean includeSynonyms, boolean includeDocumentation) {
    public static final DescribeConfigsOptions DEFAULT = new DescribeConfigsOptions();

    public DescribeConfigsOptions() {
        this(false, false);
    }

    public DescribeConfigsOptions includeSynonyms(boolean include) {
        return new DescribeConfigsOptions(include, includeDocumentation);
    }

    public DescribeConfigsOptions includeDocumentation(boolean include) {
        return new DescribeConfigsOptions(includeSynonyms, include);
    }
}
