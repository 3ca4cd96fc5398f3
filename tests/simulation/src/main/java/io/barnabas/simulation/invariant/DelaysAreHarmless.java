package io.barnabas.simulation.invariant;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.PartitionRegistration;
import io.barnabas.simulation.broker.Codec;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.client.SimProducer;
import io.barnabas.simulation.disk.WatchedLog;
import io.barnabas.simulation.world.EventQueue;
import io.barnabas.simulation.world.Frame;
import io.barnabas.simulation.world.SimConnection;
import io.barnabas.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules of a run without faults other than delays. No leader or in-sync set changes, no write or read is refused, no broker closes a
 * connection, no log is truncated or set aside, and no record is lost, whatever its acks. Topics that are created later are exempt.
 */
public final class DelaysAreHarmless extends Invariant {
    private final EventQueue queue;
    private final SimNetwork network;
    private final List<PartitionHistory> partitions = new ArrayList<>();
    private final List<HostedLog> logs = new ArrayList<>();

    private record HostedLog(SimBroker broker, WatchedLog log, int truncations) {}

    DelaysAreHarmless(Histories histories, SimNetwork network) {
        super(histories);
        this.network = network;
        this.queue = network.queue();
    }

    /** Applies the rules to the partitions that exist now. All their replicas must be in sync. */
    public void begin() {
        partitions.addAll(histories.all());
        for (SimBroker broker : histories.brokers()) {
            broker.logs().open().forEach(log -> logs.add(new HostedLog(broker, log, log.truncations())));
        }
        network.observeResponses(this::onResponse);
        network.observeClosesByServers(connection -> fail("the server has closed the " + connection));
    }

    @Override
    void onStateWritten(PartitionHistory history, PartitionRegistration before) {
        if (partitions.contains(history)) {
            violated(history + " has changed from " + before.leaderAndIsr() + " to " + history.state.leaderAndIsr());
        }
    }

    /** A producer has got an error, or no response. */
    public void onFailedWrite(String description) {
        fail(description);
    }

    private void onResponse(SimConnection connection, Frame frame) {
        // Followers also fetch the exempt topics.
        if (frame.apiKey() != ApiKeys.FETCH.id
                || connection.clientNode() < histories.brokers().size()) {
            return;
        }
        FetchResponseData response =
                (FetchResponseData) Codec.decodeResponse(frame.apiKey(), frame.version(), frame.body());
        response.responses().forEach(topic -> topic.partitions().stream()
                .filter(partition -> partition.errorCode() != Errors.NONE.code())
                .forEach(partition -> fail(connection.client() + " cannot read " + topic.topic() + "-"
                        + partition.partitionIndex() + ": " + Errors.forCode(partition.errorCode()))));
    }

    /** For callbacks from the broker's code, which may catch exceptions. */
    private void fail(String message) {
        queue.fail(new InvariantViolation(getClass().getSimpleName(), message));
    }

    /** Checks the logs at the end of the run, and returns the number of records. */
    public long audit(List<SimProducer> producers, List<TopicPartition> written) {
        for (HostedLog each : logs) {
            TopicPartition partition = each.log().files().topicPartition();
            if (each.broker().logs().log(partition) != each.log() || each.log().truncations() != each.truncations()) {
                violated(each.broker().process() + " has truncated " + partition + " or set it aside");
            }
        }
        long records = 0;
        for (TopicPartition partition : written) {
            List<String> committed = histories.of(partition).committedValues();
            records += committed.size();
            for (SimProducer producer : producers) {
                List<String> sent = producer.values(partition);
                List<String> found = committed.stream().filter(producer::isOwn).toList();
                if (!found.equals(sent)) {
                    violated(partition + " has the records " + found + " instead of " + sent);
                }
            }
        }
        return records;
    }
}
