package io.barnabas.tools.tier;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.Uuid;
import io.barnabas.tools.SharedHelp;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options of {@code kafka-tier.sh}. */
final class TierOptions {
    @Heading("Actions")
    @Option(
            names = "--status",
            description =
                    "Show what each tiered topic has locally and remotely. It works with any store. The exit code is 2 if it lists problems.")
    boolean status;

    @Option(
            names = "--verify",
            description = "Check that each recorded segment is in the store with its size, and that no"
                    + " offsets lack a segment. The exit code is 2 if that is not so.")
    boolean verify;

    @Option(
            names = "--orphans",
            description = "List the objects that no topic uses. --execute deletes those that are older than"
                    + " a day, and whose deletion or failed copy is recorded.")
    boolean orphans;

    @Option(
            names = "--rebuild",
            description = "List the segments that __remote_log_metadata has lost. --execute records them"
                    + " again. The exit code is 2 if offsets stay unreadable.")
    boolean rebuild;

    @Option(
            names = "--salvage",
            description = "List the stored records that a topic has lost, for example with a disk. --execute"
                    + " copies them to the topic of --into.")
    boolean salvage;

    @Heading("Options of the actions")
    @Option(
            names = "--broker-config",
            paramLabel = "FILE",
            description = "A broker's server.properties, which names the built-in"
                    + " store. Required, except with --status.")
    Path brokerConfig;

    @Option(names = "--execute", description = "Do what the action lists. Without it nothing changes.")
    boolean execute;

    @Option(
            names = "--into",
            paramLabel = "TOPIC",
            description = "With --salvage: a new topic with as many partitions, and with retention.ms=-1.")
    String into;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "Only this topic. It can be repeated. --status then shows each partition.")
    Set<String> topics = new TreeSet<>();

    @Option(
            names = "--topic-id",
            paramLabel = "ID",
            description = "With --orphans or --salvage: only this topic id. --orphans then also deletes its"
                    + " objects whose deletion is not recorded, unless they are part of a log.")
    String topicId;

    @Option(
            names = "--checksums",
            description = "With --verify, --rebuild or --salvage: download the objects, and check every byte.")
    boolean checksums;

    @Option(names = "--verbose", description = "Print a line for each segment, with the key of its objects.")
    boolean verbose;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        given.require("bootstrap-server");
        given.requireOne("status", "verify", "orphans", "rebuild", "salvage");
        given.exclude("execute", "status", "verify");
        given.exclude("checksums", "status", "orphans");
        given.exclude("verbose", "status");
        given.exclude("topic-id", "status", "verify", "rebuild", "topic");
        given.exclude("into", "status", "verify", "orphans", "rebuild");
        if (salvage && execute) {
            given.require("into");
        }
        if (into != null && topicId == null && topics.size() != 1) {
            throw new UsageException("--into needs one --topic, or --topic-id");
        }
        if (!status) {
            given.require("broker-config");
        }
    }

    /**
     * Returns the value of {@code --topic-id}, or null.
     *
     * @throws UsageException if it is no id
     */
    Uuid namedId() {
        try {
            return topicId == null ? null : Uuid.fromString(topicId);
        } catch (IllegalArgumentException e) {
            throw new UsageException(topicId + " is no topic id. --orphans lists the ids");
        }
    }
}
