package io.barnabas.clients.admin;

/**
 * Options for creating topics.
 *
 * @param validateOnly only check whether the topics can be created
 * @param retryOnQuotaViolation retry if the broker refuses because of a quota
 */
public record CreateTopicsOptions(boolean validateOnly, boolean retryOnQuotaViolation) {
    public static final CreateTopicsOptions DEFAULT = new CreateTopicsOptions();

    public CreateTopicsOptions() {
        this(false, true);
    }

    public CreateTopicsOptions validateOnly(boolean only) {
        return new CreateTopicsOptions(only, retryOnQuotaViolation);
    }
}
