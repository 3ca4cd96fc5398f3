package io.barnabas.tools.kraft;

import io.barnabas.coordination.export.ExportFence;
import io.barnabas.metadata.KRaftExport;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ListenerConfig;
import io.barnabas.storage.tier.StoreSettings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds to a plan how a {@code server.properties} must change for Apache Kafka 4. */
final class ServerProperties {

    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String KRAFT_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String TOKEN_KEY = "delegation.token.secret.key";
    private static final String OLD_TOKEN_KEY = "delegation.token.master.key";
    private static final String CLEANUP_POLICY = "log.cleanup.policy";
    private static final String TIER = "barnabas.tier.";
    private static final String NOTES = "Note";
    private static final String ON_CONTROLLERS = "Set on each controller";

    /** The settings that the controllers apply in KRaft. Without them, permissions and defaults would change silently. */
    private static final List<String> FOR_CONTROLLERS = List.of(
            AUTHORIZER,
            "super.users",
            "allow.everyone.if.no.acl.found",
            "principal.builder.class",
            "ssl.principal.mapping.rules",
            "sasl.kerberos.principal.to.local.rules",
            "sasl.kerberos.service.name",
            "create.topic.policy.class.name",
            "alter.config.policy.class.name",
            "client.quota.callback.class",
            "delete.topic.enable",
            "num.partitions",
            "default.replication.factor",
            "min.insync.replicas",
            "unclean.leader.election.enable",
            "auto.leader.rebalance.enable",
            "leader.imbalance.check.interval.seconds",
            Tiering.BROKER_SETTING,
            TOKEN_KEY,
            "delegation.token.max.lifetime.ms",
            "delegation.token.expiry.time.ms");

    private final Map<String, String> file;
    private final KafkaConfig config;

    /** @param file the settings as they are written, without the values of config providers */
    ServerProperties(Map<String, String> file, KafkaConfig config) {
        this.file = new TreeMap<>(file);
        this.config = config;
    }

    static void addOfController(ExportPlan plan, Set<Integer> controllers, boolean hasAcls) {
        String heading = "The server.properties of each controller, besides the lines that --broker prints for it";
        Stream.of(
                        "process.roles=controller",
                        "node.id=ID",
                        "log.dirs=PATH/controller-ID",
                        "listeners=CONTROLLER://HOST:PORT",
                        "controller.listener.names=CONTROLLER",
                        "controller.quorum.voters=" + voters(controllers))
                .forEach(line -> plan.add(heading, line));
        if (hasAcls) {
            plan.add(heading, "# Without an authorizer on controllers and brokers, every client may do everything.");
            plan.add(heading, "# If --broker prints another authorizer or none, follow that.");
            plan.add(heading, AUTHORIZER + "=" + KRAFT_AUTHORIZER);
        }
    }

    /** Returns the {@code cleanup.policy} of topics that have none of their own. */
    String cleanupPolicy(Map<String, String> dynamic) {
        return dynamic.getOrDefault(CLEANUP_POLICY, String.valueOf(config.value(CLEANUP_POLICY)));
    }

    private static String voters(Set<Integer> controllers) {
        return controllers.isEmpty()
                ? "ID@HOST:PORT"
                : controllers.stream().map(id -> id + "@HOST:PORT").collect(Collectors.joining(","));
    }

    /** @param dynamic the broker's stored settings */
    void addChanges(ExportPlan plan, int brokerId, ExportFence fence, Map<String, String> dynamic) {
        Map<String, String> changed = Kafka4Settings.adapt(file);
        Kafka4Settings.ONLY_IN_FILE.stream()
                .filter(dynamic::containsKey)
                .forEach(name -> changed.put(name, dynamic.get(name)));
        changed.remove("broker.id");
        changed.put("node.id", Integer.toString(brokerId));
        changed.put("process.roles", "broker");
        changed.put(
                "controller.quorum.voters",
                voters(fence.mark().map(KRaftExport::controllers).orElse(Set.of())));
        // Kafka 4's default refuses records from more than an hour ahead.
        changed.putIfAbsent("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        if (changed.containsKey(OLD_TOKEN_KEY)) {
            changed.putIfAbsent(TOKEN_KEY, changed.remove(OLD_TOKEN_KEY));
        }
        changeListeners(plan, changed);
        changeAuthorizer(plan, changed);
        changeStore(plan, changed, fence.clusterId());

        file.keySet().stream()
                .filter(name -> !changed.containsKey(name))
                .forEach(name ->
                        plan.add("Remove from a copy of server.properties. Keep the original for --undo", name));
        changed.forEach((name, value) -> {
            if (!value.equals(file.get(name))) {
                plan.add("Set in that copy", line(name, value));
            }
        });
        Stream.concat(Stream.of(PROTOCOLS, "sasl.mechanism.controller.protocol"), FOR_CONTROLLERS.stream())
                .filter(changed::containsKey)
                .forEach(name -> plan.add(ON_CONTROLLERS, line(name, changed.get(name))));
        file.keySet().stream()
                .filter(name -> name.matches("(barnabas|confluent)\\..*") && !name.startsWith(TIER))
                .forEach(name -> plan.lose("Features end that Apache Kafka does not have", name));
        file.keySet().stream()
                .filter(name -> name.matches("log\\.(cleanup\\.policy|retention\\.(ms|minutes|hours|bytes))"))
                .forEach(name -> plan.warn(
                        "Kafka 4 deletes records after 7 days unless it gets these settings too",
                        line(name, file.get(name)),
                        "Add those from --override to the copy of server.properties, or to the new container."));
        Stream.of("host.name", "port", "advertised.host.name", "advertised.port")
                .filter(file::containsKey)
                .forEach(name ->
                        plan.lose("Kafka 4 ignores old addresses. Set listeners and advertised.listeners", name));
        Stream.of("quota.producer.default", "quota.consumer.default")
                .filter(file::containsKey)
                .forEach(
                        name -> plan.lose("Kafka 4 ignores quotas in this file. Set them with kafka-configs.sh", name));
    }

    boolean hasAuthorizer() {
        return !file.getOrDefault(AUTHORIZER, "").isBlank();
    }

    /** Escapes all but ASCII. Brokers read the file as ISO 8859-1, so a pasted name could become another principal. */
    private static String line(String name, String value) {
        StringBuilder line = new StringBuilder(name).append('=');
        for (char c : (name.equals(TOKEN_KEY) ? "THE_SAME_SECRET" : value).toCharArray()) {
            line.append(c == '\\' ? "\\\\" : c < ' ' || c > '~' ? "\\u%04x".formatted((int) c) : String.valueOf(c));
        }
        return line.toString();
    }

    /** Gives the controllers' listener the protection of the listener between brokers. */
    private void changeListeners(ExportPlan plan, Map<String, String> changed) {
        ListenerConfig listeners = config.listeners();
        String name = listeners.securityProtocols().containsKey("CONTROLLER") ? "KRAFT_CONTROLLER" : "CONTROLLER";
        String prefix = "listener.name." + name.toLowerCase(Locale.ROOT) + ".";
        String protocol = listeners.interBrokerSecurityProtocol().name();
        String present = changed.getOrDefault(
                PROTOCOLS,
                new TreeMap<>(listeners.securityProtocols())
                        .entrySet().stream()
                                .map(entry ->
                                        entry.getKey() + ":" + entry.getValue().name())
                                .collect(Collectors.joining(",")));
        changed.put("controller.listener.names", name);
        changed.put(PROTOCOLS, present + "," + name + ":" + protocol);
        if (!name.equals("CONTROLLER")) {
            plan.add(NOTES, "The name CONTROLLER is taken. Call the listener " + name + " on the controllers too.");
        }
        if (protocol.startsWith("SASL_")) {
            String mechanism = file.getOrDefault("sasl.mechanism.inter.broker.protocol", "GSSAPI");
            // Controllers load SCRAM credentials only when they have a quorum.
            mechanism = mechanism.startsWith("SCRAM") ? "PLAIN" : mechanism;
            changed.put("sasl.mechanism.controller.protocol", mechanism);
            plan.add(ON_CONTROLLERS, prefix + "sasl.enabled.mechanisms=" + mechanism);
        }
        if (!protocol.equals("PLAINTEXT")) {
            plan.add(
                    NOTES,
                    "Give the listener " + name + " its credentials on brokers and controllers, with the prefix "
                            + prefix);
        }
    }

    private void changeAuthorizer(ExportPlan plan, Map<String, String> changed) {
        if (!hasAuthorizer()) {
            return;
        }
        String authorizer = config.originals().get(AUTHORIZER).trim();
        if (AuthorizerConfig.CLASS_NAMES.contains(authorizer)) {
            changed.put(AUTHORIZER, KRAFT_AUTHORIZER);
        } else {
            plan.add(
                    NOTES,
                    "The authorizer " + authorizer
                            + " must work without ZooKeeper. Only ACLs in the znodes are exported.");
        }
        plan.add(
                NOTES,
                "The principals of brokers and controllers on the controllers' listener must be in super.users. Keep clients away from that listener.");
        String connect = config.zooKeeper().connect();
        String aclStore = config.originals()
                .getOrDefault("authorizer.zookeeper.url", connect)
                .trim();
        if (!aclStore.equals(connect)) {
            plan.refuse(
                    "The ACLs are in another ZooKeeper, and would be lost",
                    aclStore,
                    "Add them to the cluster's own ZooKeeper with kafka-acls.sh, and remove authorizer.zookeeper.url.");
        }
    }

    /** Replaces the built-in store by the plugin that has the same layout. */
    private void changeStore(ExportPlan plan, Map<String, String> changed, String clusterId) {
        if (!file.getOrDefault(TIER + "url", "").isBlank()) {
            String prefix = file.getOrDefault("remote.log.storage.manager.impl.prefix", "rsm.config.");
            Stream.of("url", "s3.endpoint", "s3.region", "s3.path.style")
                    .filter(name -> file.containsKey(TIER + name))
                    .forEach(name -> changed.put(prefix + name, file.get(TIER + name)));
            changed.put(prefix + StoreSettings.CLUSTER_ID, clusterId);
            changed.put(Tiering.BROKER_SETTING, "true");
            changed.put("remote.log.storage.manager.class.name", StoreSettings.MANAGER_CLASS);
            changed.putIfAbsent("remote.log.storage.manager.class.path", "BARNABAS_HOME/libs/tier/*");
            if (file.get(TIER + "url").trim().startsWith("s3:")) {
                plan.add(
                        NOTES,
                        "Add the folder that install-component.sh s3 prints to remote.log.storage.manager.class.path, with /*.");
            }
        }
        if (Boolean.parseBoolean(changed.get(Tiering.BROKER_SETTING))) {
            changed.putIfAbsent(
                    "remote.log.metadata.manager.listener.name",
                    config.listeners().interBrokerListenerName());
            plan.add(
                    NOTES,
                    "Apache's brokers use " + LogCheck.REMOTE_METADATA
                            + " as clients. On a protected listener they need"
                            + " rlmm.config.remote.log.metadata.common.client.*, and the permissions Read and Write.");
        }
    }
}
