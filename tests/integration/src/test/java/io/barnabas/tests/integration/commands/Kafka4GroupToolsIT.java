package io.barnabas.tests.integration.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.ConsumerGroupHeartbeatResponseData;
import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.message.ShareGroupHeartbeatResponseData;
import io.barnabas.tests.integration.LocalCluster;
import io.barnabas.tests.integration.RunningProcess;
import io.barnabas.tests.integration.WireClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands for Kafka 4's groups. The tables and errors are those that Apache Kafka 4.4.0's commands have printed, but sorted.
 * Apache's commands exit with 0 after an error on standard output.
 */
@Tag("thorough")
class Kafka4GroupToolsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String READER = "bSYbS2UmQyyakj7aT76xhg";
    private static final String WORKER = "mjoZOrgMQxy_9eFnhmA_bQ";
    private static final String NOT_FOUND = "org.apache.kafka.common.errors.GroupIdNotFoundException: ";
    private static final String NOT_EMPTY = "org.apache.kafka.common.errors.GroupNotEmptyException: ";

    @TempDir
    Path work;

    private LocalCluster cluster;
    private WireClient wire;

    @BeforeEach
    void start() throws Exception {
        cluster = LocalCluster.started(
                work,
                "offsets.topic.num.partitions=1",
                "share.coordinator.state.topic.num.partitions=1",
                // The members send no heartbeats while the commands run.
                "group.consumer.max.session.timeout.ms=600000",
                "group.consumer.session.timeout.ms=600000",
                "group.share.max.session.timeout.ms=600000",
                "group.share.session.timeout.ms=600000");
        wire = new WireClient(cluster.brokerPort, "client-1");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", cluster.bootstrap()),
                        new StringSerializer(),
                        new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1)))
                    .all()
                    .get();
            for (int partition : new int[] {0, 1, 1, 1}) {
                producer.send(new ProducerRecord<>("orders", partition, null, "order"))
                        .get();
            }
            for (String group : List.of("old", "readers")) {
                admin.alterConsumerGroupOffsets(
                                group,
                                Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(1, Optional.of(0), "")))
                        .all()
                        .get();
            }
        }
    }

    @AfterEach
    void stop() {
        wire.close();
        cluster.close();
    }

    @Test
    void shouldShowAndChangeGroupsOfAllTypes() {
        // Given a consumer group and a share group with one member each
        Await.until("the consumer has its partitions", LIMIT, () -> {
            var assignment = consumerHeartbeat(0).assignment();
            return assignment != null && !assignment.topicPartitions().isEmpty();
        });
        Await.until("the share consumer has its partitions", LIMIT, () -> {
            var assignment = shareHeartbeat(0).assignment();
            return assignment != null && !assignment.topicPartitions().isEmpty();
        });

        showLivingGroups();
        refuseChangesOfLivingGroups();
        assertEquals(0, shareHeartbeat(-1).errorCode());
        moveAndExportShareGroup();
        assertEquals(0, consumerHeartbeat(-1).errorCode());
        deleteGroups();
    }

    private void showLivingGroups() {
        check(
                """
                $ groups --list
                GROUP                TYPE                 PROTOCOL
                old                  Classic
                readers              Consumer             consumer
                workers              Share                share
                $ groups --list --consumer
                GROUP                TYPE                 PROTOCOL
                old                  Classic
                readers              Consumer             consumer
                $ consumer-groups --list --type --state
                GROUP                     TYPE                 STATE
                old                       Classic              Empty
                readers                   Consumer             Stable
                $ consumer-groups --describe --group readers --verbose

                GROUP           TOPIC           PARTITION  LEADER-EPOCH    CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID            HOST            CLIENT-ID
                readers         orders          0          -               -               1               -               bSYbS2UmQyyakj7aT76xhg /127.0.0.1      client-1
                readers         orders          1          0               1               3               2               bSYbS2UmQyyakj7aT76xhg /127.0.0.1      client-1
                $ consumer-groups --describe --group readers --members --verbose

                GROUP           CONSUMER-ID            HOST            CLIENT-ID       #PARTITIONS     CURRENT-EPOCH   CURRENT-ASSIGNMENT   TARGET-EPOCH    TARGET-ASSIGNMENT
                readers         bSYbS2UmQyyakj7aT76xhg /127.0.0.1      client-1        2               N               orders:0,1           N               orders:0,1
                $ consumer-groups --describe --group readers --state --verbose

                GROUP           COORDINATOR (ID)          ASSIGNMENT-STRATEGY  STATE                GROUP-EPOCH     TARGET-ASSIGNMENT-EPOCH   #MEMBERS
                readers         127.0.0.1:PORT_  (0)      uniform              Stable               N               N                         1
                $ share-groups --list --state
                GROUP           STATE
                workers         Stable
                $ share-groups --describe --all-groups --members --verbose

                GROUP           CONSUMER-ID            HOST            CLIENT-ID       #PARTITIONS  MEMBER-EPOCH  ASSIGNMENT
                workers         mjoZOrgMQxy_9eFnhmA_bQ /127.0.0.1      client-1        2            N             orders:0,1
                $ share-groups --describe --group workers --state --verbose

                GROUP           COORDINATOR (ID)          STATE           GROUP-EPOCH  ASSIGNMENT-EPOCH  #MEMBERS
                workers         127.0.0.1:PORT_  (0)      Stable          N            N                 1
                $ configs --group workers --describe
                Dynamic configs for group workers are:
                """);
    }

    private void refuseChangesOfLivingGroups() {
        check(
                """
                $ consumer-groups --describe --group workers

                Error: Executing consumer group command failed due to NOT_FOUND Group workers is not a consumer group.
                exit 1
                $ consumer-groups --delete --group readers

                Error: Deletion of some consumer groups failed:
                * Group 'readers' could not be deleted due to: NOT_EMPTY The group is not empty.
                exit 1
                $ share-groups --delete --group workers --group old

                Error: Deletion of some share groups failed:
                * Group 'old' could not be deleted due to: NOT_FOUND Group old is not a share group.
                * Group 'workers' could not be deleted due to: NOT_EMPTY Share group 'workers' is not EMPTY.
                exit 1
                $ share-groups --describe --group old

                Error: Executing share group command failed due to NOT_FOUND Group old is not a share group.
                exit 1
                $ share-groups --reset-offsets --group workers --topic orders --to-earliest --execute
                exit 1: Share group 'workers' is not empty.
                $ share-groups --reset-offsets --group old --topic orders --to-earliest --execute

                Error: Executing share group command failed due to NOT_FOUND Group old is not a share group.
                exit 1
                $ share-groups --export-offsets --group workers --to-group heirs
                exit 1: Share group 'workers' is not empty.
                """);
        RunningProcess streams = run("streams-application-reset --application-id readers --input-topics orders");
        assertTrue(streams.said("Consumer group 'readers' is still active"), streams::transcript);
    }

    private void moveAndExportShareGroup() {
        check(
                """
                $ share-groups --reset-offsets --group workers --topic orders:1 --to-offset 2 --execute

                GROUP           TOPIC           PARTITION  NEW-OFFSET
                workers         orders          1          2
                """);
        check(
                """
                $ share-groups --reset-offsets --group workers --all-topics --to-earliest --dry-run

                GROUP           TOPIC           PARTITION  NEW-OFFSET
                workers         orders          0          0
                workers         orders          1          0
                $ share-groups --reset-offsets --group workers --topic orders --to-current --dry-run

                GROUP           TOPIC           PARTITION  NEW-OFFSET
                workers         orders          1          2
                $ share-groups --reset-offsets --group old --topic orders --to-earliest --dry-run

                Error: Executing share group command failed due to NOT_FOUND Group old is not a share group.
                exit 1
                $ consumer-groups --delete --group workers

                Error: Executing consumer group command failed due to NOT_FOUND Group workers is not a consumer group.
                exit 1
                $ share-groups --export-offsets --group workers --to-group readers
                exit 1: Consumer group 'readers' is not empty.
                """);
        RunningProcess typo = run("share-groups --reset-offsets --group wrokers --topic orders --to-latest --dry-run");
        assertTrue(typo.said("There is no share group 'wrokers'"), typo::transcript);
        RunningProcess export = run("share-groups --export-offsets --group workers --to-group heirs");
        assertTrue(export.said("has no start offset for [orders-0]"), export::transcript);
        check(
                """
                $ share-groups --describe --group workers --verbose

                GROUP           TOPIC           PARTITION  LEADER-EPOCH  START-OFFSET  LAG
                workers         orders          0          0             -             -
                workers         orders          1          0             2             1
                $ consumer-groups --describe --group heirs

                GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST            CLIENT-ID
                heirs           orders          1          2               3               1               -               -               -
                """);
    }

    private void deleteGroups() {
        check(
                """
                $ consumer-groups --reset-offsets --group readers --topic orders --to-latest --execute

                GROUP           TOPIC           PARTITION  NEW-OFFSET
                readers         orders          0          1
                readers         orders          1          3
                $ share-groups --delete-offsets --group workers --topic orders

                TOPIC           STATUS
                orders          Successful
                """);
        check(
                """
                $ share-groups --describe --group workers

                Share group 'workers' has no offset information.
                $ consumer-groups --delete --group readers
                Deletion of requested consumer groups ('readers') was successful.
                """);
        check(
                """
                $ share-groups --delete --group workers
                Deletion of requested share groups ('workers') was successful.
                """);
        check(
                """
                $ share-groups --describe --group workers

                Error: Executing share group command failed due to NOT_FOUND Group workers not found.
                """);
    }

    /** Runs the commands of a transcript at the same time. It ignores blanks at the end of lines. N is any epoch. */
    private void check(String transcript) {
        String address = cluster.bootstrap() + "  (0)";
        String complete = transcript
                .replace("NOT_FOUND ", NOT_FOUND)
                .replace("NOT_EMPTY ", NOT_EMPTY)
                .replace("127.0.0.1:PORT_  (0)     ", address + " ".repeat(25 - address.length()));
        Stream.of(complete.split("(?m)^\\$ ")).skip(1).parallel().forEach(block -> {
            List<String> expected = block.lines().toList();
            RunningProcess tool = run(expected.get(0));
            List<String> lines = new ArrayList<>(List.of(expected.get(0)));
            tool.out().forEach(line -> lines.add(line.stripTrailing()));
            int exit = tool.awaitExit(LIMIT);
            if (exit != 0) {
                lines.add("exit " + exit
                        + (tool.out().isEmpty() ? ": " + tool.err().get(0) : ""));
            }
            String pattern = Pattern.quote(String.join("\n", expected)).replace(" N ", " \\E[1-9]\\Q ");
            assertTrue(String.join("\n", lines).matches(pattern), () -> block + "but was\n" + tool.transcript());
        });
    }

    private RunningProcess run(String command) {
        // The default of five seconds is too short for a busy machine.
        String[] words =
                command.replaceFirst("^consumer-groups", "$0 --timeout 60000").split(" ");
        return cluster.tool("kafka-" + words[0] + ".sh", Arrays.copyOfRange(words, 1, words.length));
    }

    private ConsumerGroupHeartbeatResponseData consumerHeartbeat(int epoch) {
        var request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("readers")
                .setMemberId(READER)
                .setMemberEpoch(epoch)
                .setRebalanceTimeoutMs(600_000)
                .setSubscribedTopicNames(List.of("orders"))
                .setTopicPartitions(List.of());
        return wire.sendRequest(request, 1, new ConsumerGroupHeartbeatResponseData());
    }

    private ShareGroupHeartbeatResponseData shareHeartbeat(int epoch) {
        var request = new ShareGroupHeartbeatRequestData()
                .setGroupId("workers")
                .setMemberId(WORKER)
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(List.of("orders"));
        return wire.sendRequest(request, 1, new ShareGroupHeartbeatResponseData());
    }
}
