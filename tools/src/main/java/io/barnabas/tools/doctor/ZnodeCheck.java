package io.barnabas.tools.doctor;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.coordination.znode.ConfigZNode;
import io.barnabas.coordination.zookeeper.ClusterSnapshot;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.LogConfigs;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.server.config.keys.SecurityConfigs;
import io.barnabas.server.quota.QuotaEntity;
import io.barnabas.server.quota.QuotaKey;
import io.barnabas.storage.log.LogConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Checks whether a broker can use the settings, quotas, users and ACLs that the cluster has stored over the years. */
record ZnodeCheck(ClusterSnapshot cluster, int brokerId, KafkaConfig config) {
    void run(List<Finding> findings) {
        settings(findings);
        topics(findings);
        clients(findings);
        acls(findings);
    }

    /**
     * Checks for message formats before 0.11. Apache's broker keeps no leader epochs with them, and does not convert the newer records
     * that Barnabas writes for old consumers. From protocol 3.0 on it ignores the setting (KIP-724).
     */
    void formats(List<Finding> findings) {
        if (config.interBrokerProtocolVersion().isAtLeast(MetadataVersion.IBP_3_0_IV1)) {
            return;
        }
        if (isOldFormat(config.get(LogConfigs.LOG_MESSAGE_FORMAT_VERSION))) {
            findings.add(Finding.fail(
                    "log.message.format.version is older than 0.11, which is not safe in a mixed cluster",
                    "Remove it from every server.properties, and restart Apache's brokers one at a time."));
        }
        ClusterCheck.firstOf(cluster.topics().stream()
                        .filter(topic -> isOldFormat(
                                cluster.config(ConfigEntity.topic(topic)).get("message.format.version")))
                        .sorted()
                        .toList())
                .ifPresent(names -> findings.add(Finding.fail(
                        "message.format.version is older than 0.11, which is not safe in a mixed cluster: " + names,
                        "Raise it for each topic: kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type"
                                + " topics --entity-name TOPIC --add-config message.format.version=0.11.0")));
    }

    private static boolean isOldFormat(String version) {
        return version != null
                && MetadataVersion.parse(version.trim())
                        .filter(format -> format.isLessThan(MetadataVersion.IBP_0_11_0_IV0))
                        .isPresent();
    }

    private void settings(List<Finding> findings) {
        invalid(this::isNeeded)
                .ifPresent(
                        paths -> findings.add(
                                Finding.fail(
                                        "The broker would not start with these invalid znodes: " + paths,
                                        "Correct each with zookeeper-shell.sh, as in {\"version\":1,\"config\":{\"KEY\":\"VALUE\"}}.")));
        invalid(path -> !isNeeded(path) && !isAcl(path))
                .ifPresent(paths -> findings.add(Finding.warn(
                        "The broker would ignore these invalid znodes: " + paths,
                        "Correct or delete them with zookeeper-shell.sh.")));
    }

    private boolean isNeeded(String path) {
        String topics = ConfigZNode.typePath(ConfigEntity.TOPICS) + "/";
        return path.equals(ConfigZNode.path(ConfigEntity.broker(brokerId)))
                || path.equals(ConfigZNode.path(ConfigEntity.defaultBroker()))
                || path.startsWith(ConfigZNode.OUR_PARENT)
                || (path.startsWith(topics) && cluster.topics().contains(path.substring(topics.length())));
    }

    private static boolean isAcl(String path) {
        return path.startsWith("/kafka-acl");
    }

    private void topics(List<Finding> findings) {
        LogConfig defaults = LogConfig.of(config.topicConfigDefaults());
        List<String> wrong = new ArrayList<>();
        for (String topic : new TreeSet<>(cluster.topics())) {
            Map<String, String> overrides = cluster.config(ConfigEntity.topic(topic));
            try {
                if (overrides.values().stream().anyMatch(Objects::isNull)) {
                    wrong.add(topic + " (a value is null)");
                } else {
                    var unused = defaults.withOverrides(overrides);
                }
            } catch (IllegalArgumentException e) {
                wrong.add(topic + " (" + e.getMessage() + ")");
            }
        }
        ClusterCheck.firstOf(wrong)
                .ifPresent(names -> findings.add(Finding.fail(
                        "Topics with an invalid setting: " + names, "Correct it with kafka-configs.sh --alter.")));
    }

    private void clients(List<Finding> findings) {
        List<String> wrong = new ArrayList<>();
        cluster.configs().forEach((entity, settings) -> {
            if (ConfigEntity.QUOTA_TYPES.contains(entity.type())) {
                settings.keySet().stream()
                        .filter(key -> !isUsable(entity, key, settings))
                        .forEach(key -> wrong.add(key + " of " + entity.path()));
            }
        });
        ClusterCheck.firstOf(wrong.stream().sorted().toList())
                .ifPresent(names -> findings.add(Finding.warn(
                        "The broker would ignore these invalid quotas and credentials: " + names,
                        "Set them again with kafka-configs.sh --alter.")));
    }

    private static boolean isUsable(ConfigEntity entity, String key, Map<String, String> settings) {
        if (QuotaEntity.of(entity) == null || settings.get(key) == null) {
            return false;
        }
        if (key.startsWith("SCRAM-")) {
            try {
                var unused = ScramCredential.decode(settings.get(key));
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
        QuotaKey quota = QuotaKey.of(key);
        return quota == null || quota.valueOf(entity, settings) != null;
    }

    private void acls(List<Finding> findings) {
        String authorizer = config.get(SecurityConfigs.AUTHORIZER_CLASS_NAME);
        if (AuthorizerConfig.CLASS_NAMES.contains(authorizer)) {
            invalid(ZnodeCheck::isAcl)
                    .ifPresent(paths -> findings.add(Finding.fail(
                            "Clients would lose or gain access to the resources of these invalid ACLs: " + paths,
                            "Correct the JSON of each znode with zookeeper-shell.sh. Write a backslash twice.")));
            ClusterCheck.firstOf(cluster.ineffectiveDenials().stream()
                            .map(acl -> acl.entry().host() + " on "
                                    + acl.pattern().resourceType().title() + " "
                                    + acl.pattern().name())
                            .distinct()
                            .sorted()
                            .toList())
                    .ifPresent(hosts -> findings.add(Finding.warn(
                            "The DENY ACLs for these hosts have no effect, as with Apache Kafka 3.9: " + hosts,
                            AccessControlEntry.HOST_ADVICE + " Replace them with kafka-acls.sh.")));
        } else if (!authorizer.isEmpty()) {
            findings.add(Finding.warn("The ACLs were not checked, because the plugin " + authorizer + " reads them"));
        }
    }

    private Optional<String> invalid(Predicate<String> matches) {
        return ClusterCheck.firstOf(cluster.invalid().stream().filter(matches).toList());
    }
}
