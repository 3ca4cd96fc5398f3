package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasRequestData.EntityData;
import io.barnabas.common.message.AlterClientQuotasRequestData.EntryData;
import io.barnabas.common.message.AlterClientQuotasRequestData.OpData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Section;
import io.barnabas.console.settings.Quota;
import io.barnabas.console.settings.SettingsPages;
import io.barnabas.http.Request;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.quota.QuotaEntity;
import io.barnabas.server.quota.QuotaKey;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets and deletes quotas. */
final class QuotaChanges {
    private static final ApiKeys API = ApiKeys.ALTER_CLIENT_QUOTAS;
    /** The names that stand for the default: the form's, and that of the audit log and of kafka-configs.sh. */
    private static final List<String> WILDCARDS = List.of(UserNames.ALL, "<default>");
    /** Stands for the client ids that no quota names. */
    private static final String OTHER_ID = "\u2026";

    private static final List<String> IDS_OF_BROKERS = List.of(
            OTHER_ID,
            "console",
            Permissions.BROKER_PRODUCE_ID,
            Permissions.BROKER_LIST_OFFSETS_ID,
            Permissions.BROKER_METADATA_ID);

    private final BrokerClient brokers;
    private final int brokerId;
    private final Supplier<BrokerIdentity> identity;
    private final UserNames users;

    QuotaChanges(BrokerClient brokers, int brokerId, Supplier<BrokerIdentity> identity) {
        this.brokers = brokers;
        this.brokerId = brokerId;
        this.identity = identity;
        this.users = new UserNames(brokers, brokerId);
    }

    ActionPlan planLimit(Request request, User user) {
        Checks.clusterPermission(user, API, AclOperation.ALTER_CONFIGS);
        QuotaEntity typed = entity(request);
        String key = request.parameter("key");
        double limit = limit(QuotaKey.of(key), UserNames.trim(request.parameter("limit")));
        boolean exists = present(key).containsKey(typed) && !typed.parts().containsValue(UserNames.ALL);
        Quota quota = new Quota(exists ? typed : normalized(typed, user), key, limit);
        return plan("Set " + quota.key() + " of " + quota.clients() + " to " + quota.limitText(), quota, false, user);
    }

    ActionPlan planDeletion(Request request, User user) {
        Checks.clusterPermission(user, API, AclOperation.ALTER_CONFIGS);
        Quota quota = new Quota(entity(request), request.parameter("key"), 0);
        return plan("Delete " + quota.key() + " of " + quota.clients(), quota, true, user);
    }

    private static double limit(QuotaKey key, String text) {
        boolean isBytes = key == QuotaKey.PRODUCER_BYTE_RATE || key == QuotaKey.CONSUMER_BYTE_RATE;
        boolean isPercent = key == QuotaKey.REQUEST_PERCENTAGE;
        String amount = !isPercent && text.endsWith("/s") ? text.substring(0, text.length() - "/s".length()) : text;
        return Amounts.parse(amount, isBytes ? Amounts.BYTES : isPercent ? Map.of("", 1L, "%", 1L) : Map.of("", 1L))
                .filter(limit -> limit.signum() > 0)
                .orElseThrow(() -> new ActionException(
                        "The limit of \"" + Quota.title(key) + "\" must be a number above 0, such as "
                                + (isBytes ? "10 MB/s." : isPercent ? "50 %." : "50.")))
                .doubleValue();
    }

    /** The entity of a new quota, with its names as the brokers compare them. */
    private QuotaEntity normalized(QuotaEntity typed, User user) {
        Map<String, String> parts = new HashMap<>(typed.parts());
        parts.replaceAll((type, text) -> {
            if (text == null) {
                return null;
            }
            String name = type.equals(QuotaEntity.USER) ? users.name(text, user) : UserNames.literal(text);
            if (name.isEmpty()) {
                throw new ActionException("The field " + type + " has only spaces. Enter a name, or remove them.");
            }
            return WILDCARDS.contains(name) ? null : name;
        });
        return new QuotaEntity(parts);
    }

    /** The entity with its names exactly as they are in the request. */
    private static QuotaEntity entity(Request request) {
        Map<String, String> parts = new HashMap<>();
        for (String type : Quota.TYPES) {
            String name = request.parameter(type);
            if (request.parameters().getOrDefault(Quota.DEFAULTS, List.of()).contains(type)) {
                parts.put(type, null);
            } else if (!name.isEmpty()) {
                parts.put(type, name);
            }
        }
        QuotaKey key = QuotaKey.of(request.parameter("key"));
        if (key == null || parts.isEmpty()) {
            throw new ActionException("Choose a quota, and enter a user, a client id or an IP address.");
        } else if (key.isForIps()
                ? !parts.keySet().equals(Set.of(QuotaEntity.IP))
                : parts.containsKey(QuotaEntity.IP)) {
            throw new ActionException(
                    "New connections are limited for an IP address alone. The other quotas are for a user, a client id, or both.");
        }
        return new QuotaEntity(parts);
    }

    private ActionPlan plan(String title, Quota quota, boolean isDeletion, User user) {
        Map<QuotaEntity, Quota> present = present(quota.key());
        Quota old = present.get(quota.entity());
        boolean maySee = user.maySee(AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        if (isDeletion && old == null && maySee) {
            throw new ActionException("There is no such quota.");
        }
        String warning = check(present, quota, isDeletion, user);
        alter(quota, isDeletion, true);
        List<String> notes = new ArrayList<>();
        String name = quota.entity().parts().get(QuotaEntity.USER);
        if (name != null && !isDeletion) {
            users.unknown(name, identity.get(), user).ifPresent(notes::add);
        }
        notes.add(
                isDeletion
                        ? "A more general quota then applies to these clients, if there is one."
                        : "Each broker counts for itself, and slows down clients that exceed the limit.");
        return new ActionPlan(
                new Subject(API.name, "Quota", resource(quota.entity())),
                title,
                warning,
                notes,
                List.of("Clients", "Quota", "Now", "Afterwards"),
                List.of(List.of(
                        quota.clients(),
                        Quota.title(QuotaKey.of(quota.key())),
                        !maySee ? "hidden" : old == null ? "not set" : old.limitText(),
                        isDeletion ? "not set" : quota.limitText())),
                Section.QUOTAS.path(),
                confirming -> apply(quota, isDeletion, warning, confirming));
    }

    /** The entity as the audit log names it in the broker's own line. */
    private static String resource(QuotaEntity entity) {
        return entity.parts().entrySet().stream()
                .map(part -> part.getKey() + "=" + Objects.requireNonNullElse(part.getValue(), "<default>"))
                .collect(Collectors.joining(","));
    }

    /** Synchronized, because two changes that are harmless alone can together starve the brokers. */
    private synchronized List<String> apply(Quota quota, boolean isDeletion, String warned, User user) {
        Checks.clusterPermission(user, API, AclOperation.ALTER_CONFIGS);
        Checks.noNewWarning(warned, check(present(quota.key()), quota, isDeletion, user));
        alter(quota, isDeletion, false);
        return List.of();
    }

    /**
     * Refuses a change that starves the brokers. Replication is exempt from quotas, but their connections and other requests are not.
     *
     * @return the warning for the user, or null
     */
    private String check(Map<QuotaEntity, Quota> before, Quota quota, boolean isDeletion, User user) {
        Map<QuotaEntity, Quota> after = new HashMap<>(before);
        after.compute(quota.entity(), (entity, old) -> isDeletion ? null : quota);
        QuotaKey key = QuotaKey.of(quota.key());
        Predicate<List<QuotaEntity>> starves =
                levels -> limit(after, levels) < Math.min(floor(key), limit(before, levels));
        BrokerIdentity known = identity.get();
        if (clients(quota.entity(), after.keySet(), known.principals(), known.addresses(), IDS_OF_BROKERS)
                .anyMatch(starves)) {
            throw new ActionException("This would starve the brokers, whose own requests need a " + key
                    + " of at least "
                    + Format.count(floor(key)) + ". Choose a higher limit, or first give a quota of their own to "
                    + (key.isForIps()
                                    ? known.addresses().stream().map(InetAddress::getHostAddress)
                                    : known.principals().stream().map(principal -> "user " + principal.name()))
                            .sorted()
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        return clients(
                                quota.entity(),
                                after.keySet(),
                                Set.of(user.principal()),
                                Set.of(user.clientAddress()),
                                List.of(OTHER_ID))
                        .anyMatch(starves)
                ? "This leaves your own clients and tools a very low limit. The console still lets you undo it."
                : null;
    }

    /** The lowest limit that the brokers can work with. */
    private static long floor(QuotaKey key) {
        return switch (key) {
            case PRODUCER_BYTE_RATE, CONSUMER_BYTE_RATE -> 100_000;
            case REQUEST_PERCENTAGE, CONNECTION_CREATION_RATE -> 10;
            case CONTROLLER_MUTATION_RATE -> 1;
        };
    }

    /** For each of these clients, the entities whose quotas can apply, in the order of their precedence (KIP-55). */
    private static Stream<List<QuotaEntity>> clients(
            QuotaEntity changed,
            Set<QuotaEntity> stored,
            Set<KafkaPrincipal> users,
            Set<InetAddress> addresses,
            List<String> ids) {
        if (changed.parts().containsKey(QuotaEntity.IP)) {
            // A quota can name an address in several ways, also by the name of its host.
            Map<InetAddress, QuotaEntity> named = new HashMap<>();
            Stream.concat(stored.stream(), Stream.of(changed))
                    .filter(entity -> entity.parts().get(QuotaEntity.IP) != null)
                    .forEach(entity -> BrokerIdentity.resolve(entity.parts().get(QuotaEntity.IP))
                            .forEach(address -> named.put(address, entity)));
            QuotaEntity others = new QuotaEntity(Collections.singletonMap(QuotaEntity.IP, null));
            return addresses.stream().map(address -> List.of(named.getOrDefault(address, others), others));
        }
        String id = changed.parts().get(QuotaEntity.CLIENT_ID);
        return users.stream().map(KafkaPrincipal::name).flatMap(name -> {
            boolean isOwnId = id != null && name.equals(changed.parts().get(QuotaEntity.USER));
            return (isOwnId ? List.of(id) : ids).stream().map(each -> levels(name, each));
        });
    }

    private static List<QuotaEntity> levels(String user, String clientId) {
        List<QuotaEntity> levels = new ArrayList<>();
        for (Map<String, String> ofUser : choices(QuotaEntity.USER, user)) {
            for (Map<String, String> ofClient : choices(QuotaEntity.CLIENT_ID, clientId)) {
                Map<String, String> parts = new HashMap<>(ofUser);
                parts.putAll(ofClient);
                levels.add(new QuotaEntity(parts));
            }
        }
        return levels;
    }

    /** The three ways in which an entity can match a part: by its name, by the default, or by omitting the part. */
    private static List<Map<String, String>> choices(String type, String name) {
        return List.of(Map.of(type, name), Collections.singletonMap(type, null), Map.of());
    }

    private static double limit(Map<QuotaEntity, Quota> quotas, List<QuotaEntity> levels) {
        return levels.stream()
                .filter(quotas::containsKey)
                .findFirst()
                .map(entity -> quotas.get(entity).limit())
                .orElse(Double.POSITIVE_INFINITY);
    }

    private Map<QuotaEntity, Quota> present(String key) {
        List<Quota> all = Quota.read(brokers, brokerId);
        if (all == null) {
            throw new ActionException(SettingsPages.QUOTAS_UNKNOWN);
        }
        return all.stream()
                .filter(quota -> quota.key().equals(key))
                .collect(Collectors.toMap(Quota::entity, quota -> quota, (one, other) -> one));
    }

    private void alter(Quota quota, boolean isDeletion, boolean validateOnly) {
        EntryData entry = new EntryData()
                .setEntity(quota.entity().parts().entrySet().stream()
                        .map(part ->
                                new EntityData().setEntityType(part.getKey()).setEntityName(part.getValue()))
                        .toList())
                .setOps(List.of(
                        new OpData().setKey(quota.key()).setValue(quota.limit()).setRemove(isDeletion)));
        var request =
                new AlterClientQuotasRequestData().setEntries(List.of(entry)).setValidateOnly(validateOnly);
        var result = Checks.await(
                        "This broker", brokers.send(brokerId, request, 1, AlterClientQuotasResponseData::entries))
                .get(0);
        Checks.noError(result.errorCode(), result.errorMessage());
    }
}
