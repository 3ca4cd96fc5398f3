package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.security.ClientSecurity;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.ClusterSnapshot;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.BrokerIdentity;
import io.barnabas.server.StartupException;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PropertiesFile;
import io.barnabas.server.config.RemoteLogMetadataConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.server.config.keys.RemoteLogConfigs;
import io.barnabas.server.replica.logs.TieredTopics;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.server.security.plugin.LoginAdapter;
import io.barnabas.storage.log.LogConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Checks whether Barnabas can replace a broker that may be running. It follows the start of a broker and calls the same checks, but
 * takes no lock, opens no port and writes nothing but a test segment in a remote store. An instance runs once.
 */
final class Preflight {
    /** Set by kafka-doctor.sh: the command that kafka-server-start.sh would run, one word per line. */
    private static final String BROKER_COMMAND = "BARNABAS_BROKER_COMMAND";

    private static final int NO_ID = -1;
    private static final int OLDEST_FETCH = fetchVersion(MetadataVersion.IBP_2_7_IV2);

    /** Adds findings to a list. It may throw what the broker throws at its start. */
    private interface Check {
        void run(List<Finding> findings) throws IOException;
    }

    private final int timeoutMs;
    private final List<NamedFinding> results = new ArrayList<>();

    // Each of these stays null if its check fails.
    private KafkaConfig config;
    private ClusterSnapshot cluster;
    private Integer brokerId;
    private BrokerSecurity security;
    private HeapCheck heap;

    private OptionalLong heapBytes = OptionalLong.empty();

    Preflight(int timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    List<NamedFinding> run(Path file, List<String> overrides, Map<String, String> environment) {
        java(environment.get(BROKER_COMMAND));
        check("settings", true, "are valid, and Barnabas supports them", found -> settings(file, overrides, found));
        String usable = "can be read and written with these settings";
        check("zookeeper", config != null, usable, found -> {
            cluster = ClusterSnapshot.read(config.zooKeeper());
            found.add(ZooKeeperStep.protection(config.zooKeeper(), usable));
        });
        check("identity", config != null, "meta.properties fits the settings", this::identity);
        boolean known = cluster != null && brokerId != null;
        check("stored", known, "the settings in ZooKeeper can be used", this::storedSettings);
        ZnodeCheck znodes = known ? new ZnodeCheck(cluster, brokerId, config) : null;
        check(
                "znodes",
                known,
                "the settings of topics, quotas, users and ACLs can be used",
                found -> znodes.run(found));
        check("format", known, "no message format before 0.11 is in effect", found -> znodes.formats(found));
        check("plugins", config != null, "none is configured", found -> new PluginCheck(config, found).run());
        if (config != null && config.get(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            check(
                    "store",
                    known && config.refusals().isEmpty(),
                    "a test segment was written, read and deleted",
                    found -> new StoreCheck(config, brokerId, cluster).run(found));
        }
        check(
                "listeners",
                config != null && config.refusals().isEmpty(),
                "have their certificates and logins",
                this::listeners);
        LogDirCheck dirs = config == null ? null : new LogDirCheck(config);
        check(
                "log.dirs",
                dirs != null,
                "can be read and written, and have free space",
                found -> dirs.directories(found));
        check(
                "limits",
                dirs != null,
                "allow enough open files. vm.max_map_count can stay as it is",
                found -> dirs.limits(found));
        heap = known ? new HeapCheck(brokerId, config.logDirs(), cluster.partitions(), Time.SYSTEM) : null;
        check(
                "protocol",
                cluster != null && security != null,
                "all running brokers accept requests from this broker",
                found -> cluster.brokers().forEach(broker -> protocol(broker, found)));
        check("heap", known, "is enough", found -> heap.run(heapBytes, cluster.isLive(brokerId), found));
        check("records", known, "of groups and transactions are intact", found -> heap.records(found));
        check("cluster", known, "is healthy, and stays available without broker " + brokerId, this::cluster);
        return results;
    }

    private void listeners(List<Finding> findings) {
        security = new BrokerSecurity(config, (mechanism, name, isToken) -> null);
        WatchedCertificate.warnings(security.certificates(), System.currentTimeMillis())
                .forEach(warning -> findings.add(Finding.warn(warning)));
    }

    private void cluster(List<Finding> findings) {
        boolean compacts = LogConfig.of(config.topicConfigDefaults()).compact();
        boolean holds = config.get(BarnabasConfigs.LOG_CLEANER_HOLD_ENABLE);
        new ClusterCheck(cluster, brokerId, config.minInsyncReplicas(), compacts, holds).run(findings);
    }

    private void java(String command) {
        if (command == null) {
            add("java", Finding.warn("The JVM options were not checked: only kafka-doctor.sh can do that"));
        } else {
            JvmCheck jvm = new JvmCheck(command.lines().toList());
            // The later checks need the broker's JAAS file, its Kerberos settings and those of ZooKeeper's client.
            jvm.harmlessProperties().forEach(System::setProperty);
            heapBytes = jvm.heapBytes();
            check("java", true, "starts with the broker's options", jvm::run);
        }
    }

    private void check(String area, boolean possible, String success, Check check) {
        if (!possible) {
            add(area, Finding.skipped("not checked: it depends on a check that failed"));
            return;
        }
        List<Finding> findings = new ArrayList<>();
        try {
            check.run(findings);
        } catch (ConfigException e) {
            findings.add(Finding.fail(e.explanation()));
        } catch (StartupException | CoordinationException | IOException e) {
            findings.add(Finding.fail(e.getMessage()));
        }
        if (findings.isEmpty()) {
            findings.add(Finding.ok(success));
        }
        findings.forEach(finding -> add(area, finding));
    }

    private void add(String area, Finding finding) {
        results.add(new NamedFinding(area, finding));
    }

    private void settings(Path file, List<String> overrides, List<Finding> findings) {
        config = KafkaConfig.of(PropertiesFile.read(file, overrides));
        config.warnings().forEach(warning -> findings.add(Finding.warn(warning)));
        config.refusals().forEach(refusal -> findings.add(Finding.fail(refusal)));
        new LogDirCheck(config).installation(PropertiesFile.asWritten(file, overrides), findings);
    }

    private void identity(List<Finding> findings) {
        BrokerIdentity identity = BrokerIdentity.remembered(config.logDirs());
        if (cluster != null) {
            identity.throwIfOtherCluster(cluster.clusterId());
        }
        int id = identity.brokerId(config.brokerId(), () -> NO_ID);
        if (identity.brokerId(NO_ID, () -> NO_ID) == NO_ID) {
            findings.add(Finding.fail(
                    "No directory of " + config.logDirs()
                            + " has a meta.properties, so Barnabas would start without data",
                    "Run this on the machine of the broker to replace, with the log.dirs that it uses."));
        } else {
            brokerId = id;
        }
    }

    private void storedSettings(List<Finding> findings) throws IOException {
        Consumer<String> onIgnored = ignored -> findings.add(Finding.warn(ignored));
        BrokerSecrets secrets = new BrokerSecrets(config);
        Map<String, String> own = cluster.config(ConfigEntity.broker(brokerId));
        KafkaConfig file = config;
        config = BrokerConfigs.of(file)
                .withStoredOverrides(
                        secrets.decrypt(cluster.config(ConfigEntity.defaultBroker()), onIgnored),
                        secrets.decrypt(secrets.rotate(own).orElse(own), onIgnored),
                        onIgnored)
                .effective();
        config.warnings().stream()
                .filter(warning -> !file.warnings().contains(warning))
                .forEach(onIgnored);
        config.refusals().stream()
                .filter(refusal -> !file.refusals().contains(refusal))
                .forEach(refusal -> findings.add(Finding.fail(refusal)));
        if (!config.get(RemoteLogConfigs.REMOTE_LOG_STORAGE_SYSTEM_ENABLE)) {
            TieredTopics.throwIfStoredIn(config.logDirs(), topic -> cluster.config(ConfigEntity.topic(topic)));
        } else {
            RemoteLogMetadataConfig.of(config);
        }
    }

    /** Checks another broker's release by connecting as a follower does. Its newest version of Fetch identifies the release well enough. */
    private void protocol(BrokerRegistration broker, List<Finding> findings) {
        String listener = config.listeners().interBrokerListenerName();
        String name = "Broker " + broker.id();
        EndPoint address = broker.endPoint(listener).orElse(null);
        if (address == null) {
            findings.add(Finding.fail(
                    name + " has no listener " + listener, "Give all brokers the same inter.broker.listener.name."));
            return;
        }
        ClientSecurity link = security.link(listener);
        try (DirectConnection connection =
                DirectConnection.open(new InetSocketAddress(address.host(), address.port()), timeoutMs, "preflight")) {
            connection.protect(link, address.host());
            int newestFetch = connection.negotiate().max();
            if (link.login() == LoginAdapter.NOT_LOADED) {
                findings.add(
                        Finding.warn(name + " was not asked to accept the login, because that would run a plugin"));
            } else if (link.login() != null) {
                connection.logIn(link.login(), address.host());
            }
            versions(name, newestFetch, config.interBrokerProtocolVersion(), findings);
            if (heap != null && broker.id() == brokerId && link.login() != LoginAdapter.NOT_LOADED) {
                heap.askForProducers(connection);
            }
        } catch (IOException | ApiException | SchemaException e) {
            findings.add(
                    Finding.fail(
                            name + " cannot be used at " + address.connectionString() + ": " + e.getMessage(),
                            "Check the network, and this broker's certificate and login. A slow broker needs a longer --timeout-ms."));
        }
    }

    static void versions(String broker, int newestFetch, MetadataVersion version, List<Finding> findings) {
        if (newestFetch < OLDEST_FETCH) {
            findings.add(Finding.fail(
                    broker + " is older than Apache Kafka 2.7",
                    "Upgrade it to a later release of Apache Kafka first."));
        } else if (newestFetch < fetchVersion(version)) {
            findings.add(Finding.fail(
                    broker + " is too old for inter.broker.protocol.version=" + version.shortVersion(),
                    "Set it to the release of the oldest broker in every server.properties."));
        }
    }

    private static int fetchVersion(MetadataVersion version) {
        return InterBrokerProtocol.parse(version.toString()).fetchVersion();
    }
}
