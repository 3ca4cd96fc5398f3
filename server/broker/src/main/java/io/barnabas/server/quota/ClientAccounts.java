package io.barnabas.server.quota;

/** The quotas that apply to one client, with their limits at the time of the lookup. */
public record ClientAccounts(
        RateQuota.Account produce,
        RateQuota.Account fetch,
        RateQuota.Account requestTime,
        MutationQuota.Account mutations) {}
