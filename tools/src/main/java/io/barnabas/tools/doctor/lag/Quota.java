package io.barnabas.tools.doctor.lag;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.ClientQuotaFilter;
import io.barnabas.common.ShellWord;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One quota setting of the cluster. */
record Quota(ClientQuotaEntity entity, String key, double value) {
    private static final String OF_PRODUCERS = "producer_byte_rate";
    private static final Set<String> KEYS = Set.of("consumer_byte_rate", "request_percentage", OF_PRODUCERS);

    /** Brokers prefer an entity with the user's name to one with the default user, and that to one without a user. Client ids come second. */
    private static final Comparator<Quota> PRECEDENCE = Comparator.<Quota>comparingInt(
                    quota -> quota.rank(ClientQuotaEntity.USER))
            .thenComparingInt(quota -> quota.rank(ClientQuotaEntity.CLIENT_ID));

    /** Returns the quotas that can delay requests, or null if the client may not see them. */
    static List<Quota> describe(Admin admin) {
        var described = Sampler.orNull(admin.describeClientQuotas(new ClientQuotaFilter(List.of(), false)));
        if (described == null) {
            return null;
        }
        List<Quota> all = new ArrayList<>();
        described.forEach((entity, values) -> values.forEach((key, value) -> all.add(new Quota(entity, key, value))));
        return all.stream()
                .filter(quota -> KEYS.contains(quota.key))
                .sorted(Comparator.comparing(Quota::text))
                .toList();
    }

    /** Returns the quotas that apply to a client: at most one for each key. */
    static List<Quota> inEffect(List<Quota> all, String user, String clientId) {
        Map<String, Quota> byKey = new TreeMap<>();
        all.stream()
                .filter(quota -> quota.matches(ClientQuotaEntity.USER, user)
                        && quota.matches(ClientQuotaEntity.CLIENT_ID, clientId))
                .sorted(PRECEDENCE)
                .forEach(quota -> byKey.putIfAbsent(quota.key, quota));
        return List.copyOf(byKey.values());
    }

    boolean limitsConsumers() {
        return !key.equals(OF_PRODUCERS);
    }

    boolean matches(String type, String name) {
        return entity.entries().get(type) == null || entity.entries().get(type).equals(name);
    }

    private int rank(String type) {
        return entity.entries().get(type) != null ? 0 : entity.entries().containsKey(type) ? 1 : 2;
    }

    /** The options of {@code kafka-configs.sh} that select its entity. */
    String options() {
        return entity.entries().entrySet().stream()
                .sorted(Map.Entry.<String, String>comparingByKey().reversed())
                .map(entry -> "--entity-type " + (entry.getKey().equals(ClientQuotaEntity.USER) ? "users" : "clients")
                        + (entry.getValue() == null
                                ? " --entity-default"
                                : " --entity-name " + ShellWord.quote(entry.getValue())))
                .collect(Collectors.joining(" "));
    }

    /** The setting with a multiple of its value: {@code consumer_byte_rate=2000}. */
    String setting(int factor) {
        return key + "="
                + BigDecimal.valueOf(value * factor).stripTrailingZeros().toPlainString();
    }

    /** For people: {@code consumer_byte_rate=1000 of the user 'alice' and the default client-id}. */
    String text() {
        return entity.entries().entrySet().stream()
                .sorted(Map.Entry.<String, String>comparingByKey().reversed())
                .map(entry -> entry.getValue() == null
                        ? "the default " + entry.getKey()
                        : "the " + entry.getKey() + " '" + entry.getValue() + "'")
                .collect(Collectors.joining(" and ", setting(1) + " of ", ""));
    }
}
