package io.barnabas.tools.kraft;

import io.barnabas.common.Quantities;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Sanitizer;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.FeatureLevels;
import io.barnabas.server.quota.QuotaKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts stored settings, SCRAM credentials and quotas to metadata records, and adds what it must leave out to the plan. */
final class ConfigRecords {

    private final ExportPlan plan;
    private final List<KafkaConfig> brokerFiles;
    private final Set<Integer> lost;
    private final List<byte[]> records = new ArrayList<>();
    private final Set<String> users = new HashSet<>();
    private int settings;
    private int quotas;

    /** @param brokerFiles the brokers' settings, which have the keys of their secrets */
    ConfigRecords(ExportPlan plan, List<KafkaConfig> brokerFiles, Set<Integer> lost) {
        this.plan = plan;
        this.brokerFiles = brokerFiles;
        this.lost = lost;
    }

    List<byte[]> records() {
        return records;
    }

    String summary() {
        return String.join(
                ", ",
                Quantities.count(settings, "setting"),
                Quantities.count(users.size(), "SCRAM user"),
                Quantities.count(quotas, "quota"));
    }

    void add(ConfigEntity entity, Map<String, String> stored) {
        switch (entity.type()) {
            case ConfigEntity.TOPICS -> addTopic(entity, stored);
            case "brokers" -> addBroker(entity, stored);
            case ConfigEntity.GROUPS -> {
                Map<String, String> values = new TreeMap<>(stored);
                values.remove(DeadLetterConfigs.GRANT);
                add(MetadataRecords.GROUP_RESOURCE, Sanitizer.desanitize(entity.name()), values);
            }
            case "users", "clients", "ips" -> stored.keySet().forEach(name -> addOfClient(entity, name, stored));
            case ConfigEntity.FEATURES -> addFeatures(FeatureLevels.decode(stored));
            default -> plan.lose("Settings of an unknown type", entity.path());
        }
    }

    private void add(byte resourceType, String resource, Map<String, String> values) {
        values.forEach((name, value) -> records.add(MetadataRecords.config(resourceType, resource, name, value)));
        settings += values.size();
    }

    private Map<String, String> adapt(ConfigEntity entity, Map<String, String> stored) {
        Map<String, String> adapted = Kafka4Settings.adapt(stored);
        stored.keySet().stream()
                .filter(name -> !adapted.containsKey(name))
                .forEach(name -> plan.lose("Kafka 4 has no " + name, entity.path()));
        adapted.forEach((name, value) -> {
            if (!value.equals(stored.get(name))) {
                plan.lose(name + " becomes " + value, entity.path());
            }
        });
        return adapted;
    }

    private void addTopic(ConfigEntity entity, Map<String, String> stored) {
        Map<String, String> values = new HashMap<>(stored);
        values.remove(Tiering.LEFT_MS);
        add(MetadataRecords.TOPIC_RESOURCE, entity.name(), adapt(entity, values));
        if (Tiering.isPurging(stored)) {
            // Kafka 4 deletes them only at the moment of the switch.
            plan.lose("The deletion of remote segments that are left after tiering was switched off", entity.path());
        }
    }

    private void addBroker(ConfigEntity entity, Map<String, String> stored) {
        boolean isDefault = entity.equals(ConfigEntity.defaultBroker());
        if (!isDefault && !entity.name().matches("\\d{1,9}")) {
            plan.lose("Settings of an unknown type", entity.path());
            return;
        }
        Map<String, String> values = adapt(entity, stored);
        for (String name : Kafka4Settings.ONLY_IN_FILE) {
            if (values.remove(name) != null) {
                plan.lose(name + " moves to server.properties, as --broker shows", entity.path());
            }
        }
        int id = isDefault ? -1 : Integer.parseInt(entity.name());
        for (String name :
                values.keySet().stream().filter(BrokerSecrets::isSecret).toList()) {
            Optional<String> clear = decrypt(id, name, values.remove(name));
            if (clear.isPresent()) {
                values.put(name, clear.get());
            } else if (lost.contains(id)) {
                plan.lose("The secret " + name, entity.path());
            } else {
                plan.refuse(
                        "Secrets among the dynamic settings cannot be decrypted",
                        entity.path(),
                        "Add --broker-config with each broker's server.properties, which has its password.encoder.secret."
                                + " Name a broker that is gone in --lost.");
            }
        }
        add(MetadataRecords.BROKER_RESOURCE, isDefault ? "" : entity.name(), values);
    }

    /** Tries the broker's own file, and the files that leave the id to ZooKeeper. */
    private Optional<String> decrypt(int brokerId, String name, String encrypted) {
        Map<String, String> stored = Map.of(name, encrypted);
        return brokerFiles.stream()
                .filter(file -> file.brokerId() == brokerId || file.brokerId() < 0 || brokerId < 0)
                .map(BrokerSecrets::new)
                .map(secrets -> secrets.decrypt(secrets.rotate(stored).orElse(stored), problem -> {})
                        .get(name))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private void addOfClient(ConfigEntity entity, String name, Map<String, String> stored) {
        Map<String, String> names = new LinkedHashMap<>();
        String[] path = entity.path().split("/", -1);
        for (int i = 0; i < path.length; i += 2) {
            String type =
                    switch (path[i]) {
                        case "users" -> "user";
                        case "clients" -> "client-id";
                        default -> "ip";
                    };
            names.put(type, ConfigEntity.plainName(path[i + 1]));
        }
        QuotaKey quota = QuotaKey.of(name);
        Double value = quota == null ? null : quota.valueOf(entity, stored);
        Optional<ScramMechanism> mechanism = ScramMechanism.forName(name);
        if (value != null && quota.isForIps() == names.containsKey("ip")) {
            records.add(MetadataRecords.quota(names, name, value));
            quotas++;
        } else if (mechanism.isPresent() && names.size() == 1 && names.get("user") != null) {
            addScram(names.get("user"), mechanism.get(), stored.get(name));
        } else {
            plan.lose(name + ", which has no effect", entity.path());
        }
    }

    private void addScram(String user, ScramMechanism mechanism, String credential) {
        try {
            records.add(MetadataRecords.scram(user, mechanism, ScramCredential.decode(credential)));
            users.add(user);
        } catch (IllegalArgumentException e) {
            plan.refuseUntilRun("SCRAM credentials are invalid", user, "set or delete them with kafka-configs.sh.");
        }
    }

    private void addFeatures(FeatureLevels levels) {
        // Producers read this level when they start, so it must be there from the first moment.
        short transactions = levels.of(ClusterFeature.TRANSACTIONS);
        if (transactions > 0) {
            records.add(MetadataRecords.featureLevel(ClusterFeature.TRANSACTIONS.featureName(), transactions));
        }
        String features = Stream.of(ClusterFeature.CONSUMER_GROUPS, ClusterFeature.SHARE_GROUPS)
                .filter(feature -> levels.of(feature) > 0)
                .map(feature -> " --feature " + feature.featureName() + "=" + levels.of(feature))
                .collect(Collectors.joining());
        if (!features.isEmpty()) {
            plan.add(
                    "Switch Kafka 4's groups on again when the new cluster runs, before their members start",
                    "kafka-features.sh --bootstrap-server HOST:PORT upgrade" + features);
        }
    }
}
