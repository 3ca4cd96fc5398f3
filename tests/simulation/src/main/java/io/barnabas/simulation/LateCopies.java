package io.barnabas.simulation;

import io.barnabas.common.message.AddOffsetsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.EndTxnRequestData;
import io.barnabas.common.message.InitProducerIdRequestData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.record.MemoryRecords;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.simulation.broker.Codec;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.broker.SimLink;
import io.barnabas.simulation.world.Frame;
import io.barnabas.simulation.world.SimConnection;
import io.barnabas.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Repeats transactional requests later, mostly during a later transaction of their producer. A copy stands for an attempt that
 * was delayed in the network while its retry succeeded. It goes to all brokers, so it reaches the former and the present leader.
 *
 * <p>Version 1 cannot tell the transactions of one epoch apart (KAFKA-17754). A copy comes on a new connection, so the broker cannot
 * either, and the copies of version 1 wait for the next epoch.
 */
final class LateCopies {
    private static final Set<ApiKeys> APIS = EnumSet.of(
            ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.PRODUCE,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.END_TXN,
            ApiKeys.WRITE_TXN_MARKERS);

    private static final int COPY_ONE_IN = 3;
    /** For Produce, which is frequent, and for a producer's first InitProducerId, whose copy fences it. */
    private static final int RARE_COPY_ONE_IN = 12;

    private static final int STALL_ONE_IN = 150;
    /** Each request of the same producer releases a copy with this chance. */
    private static final int RELEASE_ONE_IN = 16;

    private static final int RELEASE_BY_OTHERS_ONE_IN = 200;
    private static final int MAX_HELD = 100;
    private static final int MAX_DELAY_NS = 10_000_000;
    private static final int TIMEOUT_MS = 3_000;

    private final SimulatedCluster cluster;
    private final Random random;
    private final Set<ApiKeys> exposed;
    private final SimProcess sender = new SimProcess("late copies", Scenario.FIRST_CLIENT_NODE - 1);
    private final List<Copy> held = new ArrayList<>();
    private final Map<Long, Short> newestEpochs = new HashMap<>();
    private final Set<Producer> usedByVersion1 = new HashSet<>();

    private record Producer(long id, short epoch) {}

    /** @param version1 whether the request, or a part of it, belongs to transaction version 1 */
    private record Copy(ApiMessage request, short version, List<Producer> producers, boolean version1) {
        ApiKeys api() {
            return ApiKeys.forId(request.apiKey());
        }
    }

    /** @param exposed the requests of version 1 that are all copied, and do not wait for the next epoch */
    LateCopies(SimulatedCluster cluster, Set<ApiKeys> exposed) {
        this.cluster = cluster;
        this.random = cluster.queue().random();
        this.exposed = exposed;
    }

    /** Sees a request, may copy it, and may release earlier copies. Returns whether the request itself should stall. */
    boolean onSending(SimConnection connection, Frame frame) {
        if (connection.client() == sender || !APIS.contains(ApiKeys.forId(frame.apiKey()))) {
            return false;
        }
        Copy copy = copy(Codec.decodeRequest(frame.apiKey(), frame.version(), frame.body()), frame.version());
        if (copy.producers.isEmpty()) {
            return false;
        }
        if (copy.api() != ApiKeys.WRITE_TXN_MARKERS) {
            copy.producers.forEach(
                    producer -> newestEpochs.merge(producer.id, producer.epoch, (a, b) -> a > b ? a : b));
            usedByVersion1.addAll(copy.version1 ? copy.producers : List.of());
        }
        held.removeIf(earlier -> maybeRelease(earlier, copy));
        boolean rare = copy.api() == ApiKeys.PRODUCE || copy.producers.get(0).id < 0;
        if (exposed.contains(copy.api()) || random.nextInt(rare ? RARE_COPY_ONE_IN : COPY_ONE_IN) == 0) {
            held.add(copy);
            if (held.size() > MAX_HELD) {
                held.remove(0);
            }
        }
        return mayBeLate(copy) && random.nextInt(STALL_ONE_IN) == 0;
    }

    private boolean maybeRelease(Copy copy, Copy trigger) {
        boolean related = copy.producers.stream()
                .anyMatch(one -> trigger.producers.stream().anyMatch(other -> one.id == other.id));
        if (!mayBeLate(copy) || random.nextInt(related ? RELEASE_ONE_IN : RELEASE_BY_OTHERS_ONE_IN) > 0) {
            return false;
        }
        cluster.queue().after(sender, random.nextInt(MAX_DELAY_NS), "late copy", () -> send(copy));
        return true;
    }

    private boolean mayBeLate(Copy copy) {
        if (exposed.contains(copy.api()) || copy.api() == ApiKeys.INIT_PRODUCER_ID) {
            return true;
        }
        if (copy.api() == ApiKeys.WRITE_TXN_MARKERS) {
            // A producer can have its next epoch before the last markers of this one are written.
            return !copy.version1 || copy.producers.stream().allMatch(producer -> epochsSince(producer) > 1);
        }
        return copy.producers.stream()
                .allMatch(
                        producer -> epochsSince(producer) > 0 || !copy.version1 && !usedByVersion1.contains(producer));
    }

    private int epochsSince(Producer producer) {
        return newestEpochs.getOrDefault(producer.id, producer.epoch) - producer.epoch;
    }

    private void send(Copy copy) {
        cluster.queue().note("a late copy of " + copy.api() + " " + copy.version + " arrives: " + copy.producers);
        cluster.transactions().count("late " + copy.api());
        for (SimBroker broker : cluster.brokers()) {
            SimLink link = new SimLink(cluster.network(), sender, broker.id(), sender.toString(), () -> {});
            link.send(copy.request, copy.version, TIMEOUT_MS, new ResponseHandler() {
                @Override
                public void onResponse(ApiMessage response, Runnable release) {
                    link.close();
                }

                @Override
                public void onFailure(LinkException failure) {}
            });
        }
    }

    /** The result has no producers if the request is not transactional. */
    private static Copy copy(ApiMessage request, short version) {
        List<Producer> producers = new ArrayList<>();
        boolean version1 = false;
        if (request instanceof InitProducerIdRequestData init && init.transactionalId() != null) {
            producers.add(new Producer(init.producerId(), init.producerEpoch()));
        } else if (request instanceof ProduceRequestData produce && produce.transactionalId() != null) {
            var records = (MemoryRecords)
                    produce.topicData().get(0).partitionData().get(0).records();
            RecordBatch batch = records.firstBatch();
            producers.add(new Producer(batch.producerId(), batch.producerEpoch()));
            version1 = version < 12;
        } else if (request instanceof TxnOffsetCommitRequestData offsets) {
            producers.add(new Producer(offsets.producerId(), offsets.producerEpoch()));
            version1 = version < 5;
        } else if (request instanceof AddPartitionsToTxnRequestData add && version < 4) {
            producers.add(new Producer(add.v3AndBelowProducerId(), add.v3AndBelowProducerEpoch()));
            version1 = true;
        } else if (request instanceof AddPartitionsToTxnRequestData add) {
            add.transactions().forEach(each -> producers.add(new Producer(each.producerId(), each.producerEpoch())));
        } else if (request instanceof AddOffsetsToTxnRequestData add) {
            producers.add(new Producer(add.producerId(), add.producerEpoch()));
            version1 = true;
        } else if (request instanceof EndTxnRequestData end) {
            producers.add(new Producer(end.producerId(), end.producerEpoch()));
            version1 = version < 5;
        } else if (request instanceof WriteTxnMarkersRequestData markers) {
            markers.markers().forEach(each -> producers.add(new Producer(each.producerId(), each.producerEpoch())));
            version1 = markers.markers().stream().anyMatch(each -> each.transactionVersion() < 2);
        }
        return new Copy(request, version, producers, version1);
    }
}
