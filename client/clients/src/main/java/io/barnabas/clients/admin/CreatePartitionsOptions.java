package io.barnabas.clients.admin;

/**
 * Options for adding partitions.
 *
 * @param validateOnly only check whether the change is possible
 */
public record CreatePartitionsOptions(boolean validateOnly) {
    public static final CreatePartitionsOptions DEFAULT = new CreatePartitionsOptions();

    public CreatePartitionsOptions() {
        this(false);
    }

    public CreatePartitionsOptions validateOnly(boolean only) {
        return new CreatePartitionsOptions(only);
    }
}
