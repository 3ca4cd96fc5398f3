package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerRequestData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.ConfigOp;
import io.barnabas.simulation.world.SimNetwork;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Controls the balancer. It also moves replicas and sets throttles of its own, and aims at the balancer's moves. */
public final class SimOperator extends SimClient {
    private static final List<String> RATES = List.of(
            "leader.replication.throttled.rate",
            "follower.replication.throttled.rate",
            "replica.alter.log.dirs.io.max.bytes.per.second");

    private static final List<String> LISTS =
            List.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas");

    /** The names of all settings that throttle moves. */
    public static final List<String> THROTTLES =
            Stream.concat(RATES.stream(), LISTS.stream()).toList();

    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final long FAST = 100_000;
    private static final long SLOW_MS = 30_000;
    private static final int PLAN_TIMEOUT_MS = 30_000;

    private final SimAdmin admin;
    private final Random random;
    private int balancerId;
    private int drained = -1;
    private List<String> topics = List.of();

    /** A broker that does not exist, so that the balancer has no reason to name it. */
    private int otherBroker = 100;

    /** The mode after the faults. Null until then. */
    private String lastMode;

    private BooleanSupplier mayUndemote;
    private long lastThrottle;
    private List<String> running = List.of();

    /** The moves that must end before the throttle is raised. Null until they are chosen. */
    private Set<String> slowMoves;

    private String unrest = "the balancer has not answered";

    public SimOperator(SimNetwork network, int node, List<Integer> brokers, SimAdmin admin) {
        super(network, "operator", node, brokers);
        this.admin = admin;
        this.random = queue.random();
    }

    /** Sets throttles that the balancer would also set, before it has started. The topic's replication factor changes later. */
    public void prepare(String topic) {
        topics = List.of(topic);
        configure(
                anyBroker(),
                TOPIC,
                topic,
                any(LISTS),
                ConfigOp.Type.APPEND,
                random.nextInt(4) == 0 ? "*" : "0:0,1:1,2:3,3:3");
        if (random.nextInt(4) == 0) {
            configure(anyBroker(), BROKER, "", any(RATES), ConfigOp.Type.SET, "5000");
        }
    }

    /** Starts the balancer and the random operations. */
    public void start() {
        alter(new AlterBalancerRequestData().setMode("on").setThrottle(1_000L << random.nextInt(3)));
        busy();
        if (random.nextBoolean()) {
            maintain();
        }
    }

    /** Demotes a broker for a while. Sometimes the next one follows before it is undemoted. */
    private void maintain() {
        int broker = anyBroker();
        alter(new AlterBalancerRequestData().setDemote(broker));
        later(random.nextInt(20_000), () -> alter(new AlterBalancerRequestData().setUndemote(broker)));
        later(random.nextInt(30_000), () -> {
            if (lastMode == null) {
                maintain();
            }
        });
    }

    private void busy() {
        later(random.nextInt(3_000), () -> {
            if (lastMode == null) {
                if (random.nextBoolean()) {
                    control();
                } else {
                    interfere(admin.anyMovable());
                }
                busy();
            }
        });
    }

    /** The balancer is about to move this partition. The operator acts right before or during the move. */
    public void aimAt(TopicPartition partition) {
        later(random.nextInt(random.nextBoolean() ? 250 : 1_000), () -> {
            if (lastMode == null) {
                switch (random.nextInt(4)) {
                    case 0 -> control();
                    case 1, 2 -> admin.reassign(partition);
                    default -> interfere(partition);
                }
            }
        });
    }

    private void control() {
        AlterBalancerRequestData request = new AlterBalancerRequestData();
        switch (random.nextInt(15)) {
            case 0 -> request.setMode("off");
            case 1 -> request.setMode("suggest");
            case 2 -> request.setPause(true);
            case 3, 4 -> request.setExecute(true);
            case 5, 6, 7 -> {
                drained = anyBroker();
                request.setDrain(drained);
            }
            case 8 -> request.setUndrain(random.nextBoolean() ? drained : anyBroker());
            case 9 -> request.setThrottle(1_000L << random.nextInt(5));
            case 10, 11, 12 -> request.setTopics(topics).setReplicationFactor(2 + random.nextInt(2));
            default -> request.setMode("on").setResume(true);
        }
        alter(request);
        if (request.pause() || "off".equals(request.mode())) {
            later(
                    random.nextInt(4_000),
                    () -> alter(new AlterBalancerRequestData().setMode("on").setResume(true)));
        }
    }

    private void interfere(TopicPartition partition) {
        int broker = anyBroker();
        switch (random.nextInt(7)) {
            case 0 -> admin.reassign(partition);
            // The balancer never raises these rates. So they must exceed what a leader sends to its in-sync replicas.
            case 1, 2 ->
                configure(broker, BROKER, "" + broker, any(RATES), ConfigOp.Type.SET, 6 + random.nextInt(20) + "000");
            case 3 -> configure(broker, BROKER, "" + broker, any(RATES), ConfigOp.Type.DELETE, null);
            case 4 ->
                configure(broker, TOPIC, partition.topic(), any(LISTS), ConfigOp.Type.APPEND, "0:" + otherBroker++);
            default -> moveToDirectory(broker, partition, "/d" + random.nextInt(2));
        }
    }

    private String any(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    private void configure(int broker, byte type, String resource, String name, ConfigOp.Type operation, String value) {
        AlterableConfig config = new AlterableConfig()
                .setName(name)
                .setConfigOperation(operation.id())
                .setValue(value);
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources()
                .add(new AlterConfigsResource()
                        .setResourceType(type)
                        .setResourceName(resource)
                        .setConfigs(List.of(config)));
        send(broker, request, 1, response -> {}, () -> {});
    }

    /** Repeats the request until the balancer has got it, or the faults have ended. */
    public void alter(AlterBalancerRequestData request) {
        if (lastMode != null) {
            return;
        }
        this.<AlterBalancerResponseData>send(
                balancerId,
                request,
                0,
                response -> {
                    if (response.errorCode() == Errors.NOT_CONTROLLER.code()) {
                        retry(response.balancerId(), () -> alter(request));
                    } else {
                        queue.note("the operator's " + request + " gets " + response);
                    }
                },
                () -> retry(-1, () -> alter(request)));
    }

    /** Requests the status from the broker that has got the last {@link #alter}. */
    public void describe(Consumer<DescribeBalancerResponseData> callback) {
        send(balancerId, new DescribeBalancerRequestData(), 0, callback, () -> describe(callback));
    }

    private void retry(int id, Runnable ask) {
        balancerId = id < 0 ? anyBroker() : id;
        later(200, ask);
    }

    /**
     * Ends the random operations. From now on the operator lets the balancer finish its work, or switches it off.
     *
     * @param handedOver whether the demoted brokers have handed over their leadership. The operator undemotes them only then
     */
    public void stop(BooleanSupplier handedOver) {
        mayUndemote = handedOver;
        lastMode = any(List.of("on", "on", "on", "suggest", "suggest", "off"));
        // A low rate makes the run long, but only then can the writes use it up.
        lastThrottle = random.nextInt(4) == 0 ? 1_000 : FAST;
        later(SLOW_MS, () -> slowMoves = new HashSet<>(running));
        watch();
    }

    /** Whether the balancer is expected to empty the drained brokers. */
    public boolean wantsBalance() {
        return !"off".equals(lastMode);
    }

    /** Says why the balancer was not at rest in its latest answer. Empty if it was. */
    public List<String> unrest() {
        return unrest == null ? List.of() : List.of(unrest);
    }

    private void watch() {
        DescribeBalancerRequestData request =
                new DescribeBalancerRequestData().setPlan(true).setMaxMoves(10);
        this.<DescribeBalancerResponseData>send(
                balancerId,
                request,
                0,
                PLAN_TIMEOUT_MS,
                response -> {
                    running = response.running().stream()
                            .map(move -> move.topic() + "-" + move.partition())
                            .toList();
                    if (slowMoves != null) {
                        slowMoves.retainAll(running);
                        lastThrottle = slowMoves.isEmpty() ? FAST : lastThrottle;
                    }
                    boolean isAsWanted = response.mode().equals(lastMode)
                            && !response.paused()
                            && response.throttle() == lastThrottle;
                    boolean isIdle = response.task().equals("none")
                            && response.running().isEmpty()
                            && response.handovers().isEmpty();
                    if (mayUndemote.getAsBoolean()) {
                        response.demoted()
                                .forEach(id -> send(
                                        balancerId,
                                        new AlterBalancerRequestData().setUndemote(id),
                                        0,
                                        ignored -> {},
                                        () -> {}));
                    }
                    boolean isDone = response.plannedMoves() == 0
                            && response.brokers().stream()
                                    .allMatch(broker -> broker.state().equals("up"));
                    unrest = isAsWanted && isIdle && isDone ? null : "the balancer says " + response;
                    boolean executes = lastMode.equals("suggest") && isIdle && !isDone;
                    if (response.errorCode() == Errors.NONE.code() && (!isAsWanted || executes)) {
                        var change = new AlterBalancerRequestData()
                                .setMode(lastMode)
                                .setThrottle(lastThrottle)
                                .setResume(true)
                                .setExecute(executes);
                        send(balancerId, change, 0, ignored -> {}, () -> {});
                    }
                    retry(response.balancerId(), this::watch);
                },
                () -> retry(-1, this::watch));
    }
}
