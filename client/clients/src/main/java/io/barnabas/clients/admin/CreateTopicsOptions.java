package io.barnabas.clients.admin;

/**
 * Options for creating topics.
 *
 * @param validateOnly only check whether the topics can be created
 */
public record CreateTopicsOptions(boolean validateOnly) {
    public static final CreateTopicsOptions DEFAULT = new CreateTopicsOptions();

    public CreateTopicsOptions() {
        this(false);
    }

    public CreateTopicsOptions validateOnly(boolean only) {
        return new CreateTopicsOptions(only);
    }
}
