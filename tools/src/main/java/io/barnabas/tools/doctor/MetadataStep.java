package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.SchemaException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks the broker's metadata: the brokers, the controller, and partitions without a leader or in-sync replicas. */
final class MetadataStep implements Step {
    /** Explains why a broker answers other requests, but not Metadata. */
    static final String WAITS_FOR_CONTROLLER =
            "After its start, a broker has no metadata until the controller has connected to it.";

    private static final int NOBODY = -1;
    private static final int NAMES_SHOWN = 3;

    /** The default of reserved.broker.max.id. Generated ids are higher. */
    private static final int MAX_RESERVED_ID = 1_000;

    private final LeaderlessAdvice leaderless;

    MetadataStep(LeaderlessAdvice leaderless) {
        this.leaderless = leaderless;
    }

    @Override
    public String name() {
        return "metadata";
    }

    @Override
    public Finding examine(Examination examination) {
        Server first = examination.speaking();
        Finding ofFirst = ask(examination);
        if (!ofFirst.failed()) {
            return ofFirst;
        }
        // The first server may be the one that is cut off. The other brokers then know more.
        List<Server> servers = examination.listening();
        for (Server other : servers.subList(servers.indexOf(first) + 1, servers.size())) {
            examination.speaksKafka(other);
            Finding finding = ask(examination);
            if (!finding.failed()) {
                List<String> advice = new ArrayList<>(finding.advice());
                advice.add(0, "This is the metadata of " + other + ", because " + first + " has returned none.");
                return new Finding(Finding.Verdict.WARN, finding.text(), advice);
            }
        }
        return ofFirst;
    }

    private Finding ask(Examination examination) {
        Server server = examination.speaking();
        InetAddress address = examination.addresses().get(server);
        try (DirectConnection connection = examination.connect(server, address)) {
            examination.knows(
                    connection.sendRequest(ApiKeys.METADATA, MetadataViews.allTopics(), new MetadataResponseData()));
        } catch (IOException | SchemaException | ApiException e) {
            List<String> mechanisms = examination.security().login() == null
                    ? LoginStep.enabledMechanisms(examination, server)
                    : List.of();
            if (!mechanisms.isEmpty()) {
                return Finding.fail(
                        server + " requires a login with SASL: " + String.join(", ", mechanisms),
                        "Name a file in --command-config with security.protocol="
                                + (examination.security().protocol().usesTls() ? "SASL_SSL" : "SASL_PLAINTEXT")
                                + ", sasl.mechanism and sasl.jaas.config.");
            }
            return withoutMetadata(examination, server + " did not return the cluster's metadata: " + e.getMessage());
        }
        if (examination.metadata().brokers().isEmpty()) {
            return withoutMetadata(examination, "the metadata of " + server + " lists no brokers");
        }
        Finding finding = judge(examination.metadata());
        List<String> advice = new ArrayList<>(finding.advice());
        advice.addAll(leaderless.lines(examination));
        return new Finding(finding.verdict(), finding.text(), advice);
    }

    private static Finding withoutMetadata(Examination examination, String text) {
        List<String> advice = new ArrayList<>(BrokersStep.brokenLinksOfBootstrapServer(examination));
        advice.add(WAITS_FOR_CONTROLLER + " Add the other brokers to --bootstrap-server: they report why they cannot"
                + " connect to it, for example because of a failed handshake or login.");
        advice.add("The broker may also be starting or stopping, hang, or lack ZooKeeper: look into its log"
                + " (logs/server.log).");
        return new Finding(Finding.Verdict.FAIL, text, advice);
    }

    static Finding judge(MetadataResponseData cluster) {
        List<String> advice = new ArrayList<>();
        if (cluster.controllerId() == NOBODY) {
            advice.add(
                    "No broker is the controller, so no topic can be created and no leader elected. Is ZooKeeper up?");
        }
        Partitions partitions = new Partitions(cluster.topics());
        partitions.advise(advice);
        adviseOnMissingBrokers(cluster, partitions.hosts, advice);
        String text = "cluster " + cluster.clusterId() + ": "
                + counted(cluster.brokers().size(), "broker")
                + ", controller "
                + (cluster.controllerId() == NOBODY ? "none" : cluster.controllerId()) + ", "
                + counted(cluster.topics().size(), "topic") + ", " + counted(partitions.count, "partition");
        return advice.isEmpty() ? Finding.ok(text) : Finding.warn(text, advice.toArray(String[]::new));
    }

    /** @param hosts the brokers to which replicas are assigned */
    private static void adviseOnMissingBrokers(MetadataResponseData cluster, Set<Integer> hosts, List<String> advice) {
        List<Integer> running =
                cluster.brokers().stream().map(MetadataResponseBroker::nodeId).toList();
        String missing = hosts.stream()
                .filter(id -> !running.contains(id))
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        if (missing.isEmpty()) {
            return;
        }
        advice.add("Brokers that have replicas, but are down or lack this listener: " + missing + ".");
        List<Integer> fresh = running.stream()
                .filter(id -> id > MAX_RESERVED_ID && !hosts.contains(id))
                .toList();
        if (!fresh.isEmpty()) {
            advice.add("Brokers without replicas whose ids look generated: " + some(fresh) + ". A broker without"
                    + " broker.id gets a new id when it starts with empty log.dirs.");
            advice.add("If one of them is a missing broker, stop it, and give it its old data. If that is lost, empty"
                    + " its log.dirs, set broker.id to the old id and broker.id.generation.enable=false, and follow"
                    + " 'A lost disk or machine' in docs/repair/disks.md.");
        }
    }

    static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** The number of the partitions, and the first of them. */
    static String listed(List<?> partitions) {
        return counted(partitions.size(), "partition") + " (" + some(partitions) + ")";
    }

    private static String some(List<?> names) {
        String shown = names.stream().limit(NAMES_SHOWN).map(Object::toString).collect(Collectors.joining(", "));
        return names.size() > NAMES_SHOWN ? shown + ", ..." : shown;
    }

    /** The partitions of all topics, and those of them that lack something. */
    private static final class Partitions {
        private final List<String> leaderless = new ArrayList<>();
        private final List<String> lagging = new ArrayList<>();
        private final Set<Integer> hosts = new TreeSet<>();
        private int count;

        Partitions(List<MetadataResponseTopic> topics) {
            for (MetadataResponseTopic topic : topics) {
                for (MetadataResponsePartition partition : topic.partitions()) {
                    count++;
                    hosts.addAll(partition.replicaNodes());
                    String name = topic.name() + "-" + partition.partitionIndex();
                    if (partition.leaderId() == NOBODY) {
                        leaderless.add(name);
                    } else if (partition.isrNodes().size()
                            < partition.replicaNodes().size()) {
                        lagging.add(name);
                    }
                }
            }
        }

        void advise(List<String> advice) {
            if (!leaderless.isEmpty()) {
                advice.add(
                        counted(leaderless.size(), "partition") + " without a leader (" + some(leaderless)
                                + "): clients cannot read or write them. Up to three are explained below. Choose their topic with --topic.");
            }
            if (!lagging.isEmpty()) {
                advice.add(counted(lagging.size(), "partition") + " with fewer in-sync replicas than replicas ("
                        + some(lagging) + "): a broker is down or behind."
                        + " kafka-topics.sh --describe --under-replicated-partitions lists them.");
                advice.add("If a reassignment is running, it waits for its new replicas without a limit: start their"
                        + " brokers, or end it with kafka-reassign-partitions.sh --cancel.");
            }
        }
    }
}
