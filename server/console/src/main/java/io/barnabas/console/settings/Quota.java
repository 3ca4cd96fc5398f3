package io.barnabas.console.settings;

import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Format;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.quota.QuotaEntity;
import io.barnabas.server.quota.QuotaKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One limit for some clients.
 *
 * @param key Kafka's name, such as {@code producer_byte_rate}
 */
public record Quota(QuotaEntity entity, String key, double limit) {
    /** The types of an entity's parts, which are also the names of parameters. */
    public static final List<String> TYPES = List.of(QuotaEntity.USER, QuotaEntity.CLIENT_ID, QuotaEntity.IP);
    /** The parameter that lists the parts with the default name. */
    public static final String DEFAULTS = "defaults";

    /** Asks a broker for all quotas. Returns null if that fails. */
    public static List<Quota> read(BrokerClient brokers, int brokerId) {
        var response = BrokerClient.await(brokers.send(
                brokerId, new DescribeClientQuotasRequestData(), 1, (DescribeClientQuotasResponseData read) -> read));
        if (response == null || response.errorCode() != Errors.NONE.code()) {
            return null;
        }
        List<Quota> quotas = new ArrayList<>();
        for (var entry : response.entries()) {
            Map<String, String> parts = new HashMap<>();
            entry.entity().forEach(part -> parts.put(part.entityType(), part.entityName()));
            entry.values().forEach(value -> quotas.add(new Quota(new QuotaEntity(parts), value.key(), value.value())));
        }
        return quotas;
    }

    /** The meaning of a key, with its unit. */
    public static String title(QuotaKey key) {
        return switch (key) {
            case PRODUCER_BYTE_RATE -> "Produced bytes per second";
            case CONSUMER_BYTE_RATE -> "Consumed bytes per second";
            case REQUEST_PERCENTAGE -> "Percent of a thread's time";
            case CONTROLLER_MUTATION_RATE -> "Partitions created or deleted per second";
            case CONNECTION_CREATION_RATE -> "New connections per second";
        };
    }

    /** Such as {@code user alice, default client-id}. */
    public String clients() {
        return TYPES.stream()
                .filter(entity.parts()::containsKey)
                .map(type -> entity.parts().get(type) == null
                        ? "default " + type
                        : type + " " + entity.parts().get(type))
                .collect(Collectors.joining(", "));
    }

    /** The limit without rounding. */
    public String limitText() {
        return limit == Math.rint(limit) ? Format.count((long) limit) : Double.toString(limit);
    }

    /** The address of a page with this quota as its parameters. */
    String address(String path) {
        List<String> parameters = new ArrayList<>(List.of("key", key, "limit", limitText()));
        entity.parts()
                .forEach((type, name) ->
                        parameters.addAll(name == null ? List.of(DEFAULTS, type) : List.of(type, name)));
        return Address.of(path, parameters.toArray(String[]::new));
    }
}
