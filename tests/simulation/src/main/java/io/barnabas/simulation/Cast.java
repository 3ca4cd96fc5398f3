package io.barnabas.simulation;

import io.barnabas.common.TopicPartition;
import io.barnabas.simulation.client.Applications;
import io.barnabas.simulation.client.SimApplication;
import io.barnabas.simulation.client.SimAudience;
import io.barnabas.simulation.client.SimConsumer;
import io.barnabas.simulation.client.SimProducer;
import io.barnabas.simulation.client.Supervisor;
import io.barnabas.simulation.client.TransactionLevel;
import io.barnabas.simulation.invariant.Histories;
import io.barnabas.simulation.invariant.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** The clients of a scenario. */
final class Cast {
    private static final String READERS = "readers";
    private static final String PROCESSORS = "processors";
    private static final List<String> TRANSFER_IDS = List.of("transfers-0", "transfers-1");
    private static final List<String> PROCESSOR_IDS = List.of("processor-0", "processor-1");

    private final SimulatedCluster cluster;
    private final IntSupplier nodes;
    private final List<Integer> ids = new ArrayList<>();
    private final List<TopicPartition> plain;
    private final List<SimProducer> producers = new ArrayList<>();
    private final List<SimConsumer> consumers = new ArrayList<>();
    private final List<SimApplication> transfers = new ArrayList<>();
    private final List<SimApplication> processors = new ArrayList<>();
    private final List<Supervisor<?>> members = new ArrayList<>();
    private final boolean compresses;
    private ConsumerCast consumerCast;
    private ShareCast shareCast;
    private BalancerCast balancer;
    private ProtectionCast protection;
    private TierCast tier;
    private List<TopicPartition> inputs = List.of();
    private List<TopicPartition> watched = List.of();
    private Applications applications;
    private SimAudience audience;

    /**
     * @param nodes supplies the node ids for clients
     * @param plain partitions that are written without transactions
     * @param compresses see {@link SimProducer#useCompression}
     */
    Cast(SimulatedCluster cluster, IntSupplier nodes, List<TopicPartition> plain, boolean compresses) {
        this.compresses = compresses;
        this.cluster = cluster;
        this.nodes = nodes;
        this.plain = plain;
        cluster.brokers().forEach(broker -> ids.add(broker.id()));
    }

    static Stream<String> transactionalIds() {
        return Stream.concat(TRANSFER_IDS.stream(), PROCESSOR_IDS.stream());
    }

    private int pace() {
        return 50 + cluster.queue().random().nextInt(250);
    }

    SimProducer addProducer(List<TopicPartition> partitions) {
        return addProducer(partitions, pace());
    }

    SimProducer addProducer(List<TopicPartition> partitions, int paceMs) {
        SimProducer producer = new SimProducer(
                cluster.network(),
                "producer-" + producers.size(),
                nodes.getAsInt(),
                ids,
                partitions,
                paceMs,
                cluster.witness());
        if (compresses) {
            producer.useCompression();
        }
        producers.add(producer);
        return producer;
    }

    void addConsumer() {
        consumers.add(new SimConsumer(
                cluster.network(),
                "consumer-" + consumers.size(),
                nodes.getAsInt(),
                ids,
                READERS,
                plain,
                cluster.witnesses()));
    }

    /** Adds consumers of KIP-848, some of them to the group of the classic ones. */
    void addMembers() {
        consumerCast = new ConsumerCast(cluster, nodes, READERS, plain);
        members.addAll(consumerCast.supervisors());
    }

    /** Adds a share group that reads these partitions. */
    void addShareGroup(List<TopicPartition> partitions) {
        shareCast = new ShareCast(cluster, nodes, partitions);
        members.addAll(shareCast.supervisors());
    }

    /** Adds a producer that fills these partitions, and waits for the balancer in the end. */
    void addBalancer(BalancerCast newBalancer, List<TopicPartition> partitions) {
        balancer = newBalancer;
        addProducer(partitions);
    }

    /** Gives keys to the records of all producers so far, and waits for encryption and erasures in the end. */
    void addProtection(ProtectionCast newProtection) {
        protection = newProtection;
        producers.forEach(producer -> producer.useKeys(ProtectionCast.KEYS));
    }

    /** Adds a producer for these tiered partitions, and waits for the tier in the end. Transfers write to them too, if there are any. */
    void addTier(TierCast newTier, List<TopicPartition> partitions) {
        tier = newTier;
        addProducer(partitions);
        if (!transfers.isEmpty()) {
            transfers.add(applications.transfers("transfers-" + transfers.size(), partitions, pace()));
        }
    }

    /** Adds processors that turn inputs into outputs, applications that write to the outputs and the table, and a reader. */
    void addTransactions(
            List<TopicPartition> newInputs,
            List<TopicPartition> outputs,
            List<TopicPartition> table,
            TransactionLevel level) {
        inputs = newInputs;
        List<TopicPartition> written = new ArrayList<>(outputs);
        written.addAll(table);
        watched = new ArrayList<>(written);
        watched.addAll(inputs);
        applications = new Applications(cluster.network(), nodes, ids, level, cluster.witnesses());
        for (int i = 0; i < TRANSFER_IDS.size(); i++) {
            transfers.add(applications.transfers(TRANSFER_IDS.get(i), written, pace()));
            processors.add(applications.processor(PROCESSOR_IDS.get(i), PROCESSORS, inputs, outputs, pace()));
        }
        audience = applications.audience("audience", watched);
    }

    void start(boolean calm) {
        producers.forEach(SimProducer::start);
        consumers.forEach(SimConsumer::start);
        members.forEach(member -> member.start(!calm));
        transfers.forEach(application -> application.start(!calm));
        processors.forEach(application -> application.start(!calm));
        if (audience != null) {
            audience.start();
        }
    }

    /** From now on no client is killed or stopped. */
    void calm() {
        members.forEach(Supervisor::calm);
        transfers.forEach(SimApplication::calm);
        processors.forEach(SimApplication::calm);
    }

    /** Stops new writes. Clients still complete pending writes and process the existing records. */
    void stop() {
        producers.forEach(SimProducer::stop);
        transfers.forEach(SimApplication::stop);
    }

    /** Pauses the processors' input, if there is one, until the result is run. They could not work off the backlog of a long cut. */
    Runnable pauseInput() {
        return processors.isEmpty() ? () -> {} : producers.get(0).pause();
    }

    /** Lets the processors work their backlog off without pauses. */
    void stopStalling() {
        processors.forEach(SimApplication::stopStalling);
    }

    /** Describes the work that the clients have not finished. */
    List<String> missing() {
        List<String> missing = new ArrayList<>();
        Histories histories = cluster.histories();
        producers.stream().filter(p -> !p.isDone()).forEach(p -> missing.add(p.unfinished()));
        if (!consumers.isEmpty()) {
            for (TopicPartition partition : plain) {
                long end = histories.committedEnd(partition);
                if (end >= 0 && !isRead(partition, end)) {
                    missing.add(partition + " is not read to " + end);
                }
            }
        }
        if (members.stream().anyMatch(Supervisor::isRestarting)) {
            missing.add("a member has not started again");
        }
        if (consumerCast != null && !histories.areInternalTopicsForgiven()) {
            missing.addAll(consumerCast.missing(
                    consumers.stream().map(SimConsumer::name).toList()));
        }
        missing.addAll(balancer == null ? List.of() : balancer.missing());
        missing.addAll(protection == null ? List.of() : protection.missing());
        missing.addAll(tier == null ? List.of() : tier.missing());
        // After too many disk losses, a coordinator may have lost state that it had acknowledged.
        if (histories.forgiven() == 0) {
            missing.addAll(missingTransactions());
            missing.addAll(shareCast == null ? List.of() : shareCast.missing());
        }
        return missing;
    }

    private boolean isRead(TopicPartition partition, long end) {
        return consumers.stream().anyMatch(c -> c.position(partition) >= end)
                || consumerCast != null && consumerCast.hasVisitorRead(partition, end);
    }

    private List<String> missingTransactions() {
        List<String> missing = new ArrayList<>();
        Transactions transactions = cluster.transactions();
        Histories histories = cluster.histories();
        transfers.stream().filter(a -> !a.isIdle()).forEach(a -> missing.add(a.state()));
        processors.stream().filter(a -> !a.isIdle()).forEach(a -> missing.add(a.state()));
        for (TopicPartition input : inputs) {
            long end = histories.committedEnd(input);
            long offset = transactions.groupOffset(PROCESSORS, input);
            if (end > 0 && offset < end) {
                missing.add(input + " is processed to " + offset + " of " + end);
            }
        }
        missing.addAll(transactions.unfinished());
        for (TopicPartition partition : watched) {
            if (audience.position(partition) < histories.committedEnd(partition)) {
                missing.add(partition + " is read to " + audience.position(partition) + " of "
                        + histories.committedEnd(partition) + " with read_committed");
            }
        }
        return missing;
    }

    /** Compares what was processed with what was written. */
    void audit() {
        if (protection != null) {
            protection.check(true);
        }
        if (cluster.histories().forgiven() == 0) {
            cluster.transactions().audit(PROCESSORS, inputs);
        }
    }

    /** Describes the state of each consumer, for failure messages. */
    List<String> states() {
        return Stream.concat(
                        consumers.stream().map(SimConsumer::state),
                        members.stream().flatMap(Supervisor::alive).map(Object::toString))
                .toList();
    }
}
