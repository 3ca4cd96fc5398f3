package io.barnabas.coordination.znode;

import io.barnabas.balancer.BalancerState;
import io.barnabas.balancer.BalancerState.Factor;
import io.barnabas.balancer.BalancerState.Mode;
import io.barnabas.balancer.BalancerState.Orders;
import io.barnabas.balancer.BalancerState.Task;
import io.barnabas.balancer.BalancerState.ThrottledReplica;
import io.barnabas.balancer.Demotions;
import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.common.Json;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The nodes under {@code /barnabas/balancer}. Apache's brokers do not use them. */
public final class BalancerZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/balancer";

    /** The folders that must exist, parents first. */
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH, PARENT);
    /** The ephemeral node that names the broker that runs the balancer. */
    public static final String LEADER = PARENT + "/leader";
    /** The node with the {@link BalancerState}. Every election raises its version, which fences earlier leaders. */
    public static final String STATE = PARENT + "/state";
    /**
     * The node with the {@link Demotions}, which the controller watches. It is written together with the state.
     */
    public static final String DEMOTIONS = PARENT + "/demotions";

    private static final int VERSION = 1;
    /** The first release ignores this field: it finishes the running moves, and forgets the rest of the change. */
    private static final String FACTORS = "replication_factors";

    private BalancerZNode() {}

    public static byte[] encodeLeader(int brokerId) {
        return Json.bytes(object("version", VERSION, "brokerid", brokerId));
    }

    public static int decodeLeader(byte @Nullable [] data) {
        return Fields.ofBarnabas(LEADER, data).integer("brokerid");
    }

    public static byte[] encode(BalancerState state) {
        Orders orders = state.orders();
        Map<String, Object> json = object("version", VERSION, "mode", BalancerState.nameOf(orders.mode()));
        json.put("paused", orders.paused());
        json.put("task", BalancerState.nameOf(orders.task()));
        json.put("throttle", orders.throttle());
        json.put("drained", List.copyOf(orders.drained()));
        if (!orders.factors().isEmpty()) {
            json.put(
                    FACTORS,
                    orders.factors().entrySet().stream()
                            .map(each -> encode(each.getKey(), each.getValue()))
                            .toList());
        }
        json.put("moves", state.moves().stream().map(BalancerZNode::encode).toList());
        List<Map<String, Object>> rates = new ArrayList<>();
        state.throttleRates()
                .forEach((broker, values) -> rates.add(object(
                        "broker", broker, "rates", values.stream().sorted().toList())));
        json.put("throttled_brokers", rates);
        json.put("throttled_leaders", encode(state.throttledReplicas(), true));
        json.put("throttled_followers", encode(state.throttledReplicas(), false));
        return Json.bytes(json);
    }

    /**
     * Returns a stored state without its task, its new replication factors and its moves, and paused. The throttles stay in it, so that the balancer removes them.
     *
     * @throws IllegalArgumentException if the data is invalid
     */
    public static byte[] paused(byte @Nullable [] data) {
        Map<String, Object> json = Json.object(data, STATE);
        json.put("paused", true);
        json.put("task", BalancerState.nameOf(Task.NONE));
        json.put("moves", List.of());
        json.remove(FACTORS);
        return Json.bytes(json);
    }

    private static Map<String, Object> encode(String topic, Factor factor) {
        Map<String, Object> json =
                object("topic", topic, "topic_id", factor.topicId().toString());
        json.put("replicas", factor.replicas());
        return json;
    }

    private static Map<String, Object> encode(Move move) {
        Map<String, Object> json = encode(move.partition());
        json.put("from", move.from());
        json.put("to", move.to());
        Map<String, String> copies = new LinkedHashMap<>();
        move.copies().forEach((broker, dir) -> copies.put(broker.toString(), dir));
        json.put("copies", copies);
        json.put("bytes", move.replicaBytes());
        json.put("write_rate", move.writeRate());
        json.put("goal", BalancerState.nameOf(move.goal()));
        json.put("reason", move.reason());
        return json;
    }

    private static List<Map<String, Object>> encode(Set<ThrottledReplica> replicas, boolean leader) {
        Map<TopicPartition, List<Integer>> brokers = new TreeMap<>();
        replicas.stream().filter(replica -> replica.leader() == leader).forEach(replica -> brokers.computeIfAbsent(
                        replica.partition(), partition -> new ArrayList<>())
                .add(replica.broker()));
        List<Map<String, Object>> list = new ArrayList<>();
        brokers.forEach((partition, ids) -> {
            Map<String, Object> json = encode(partition);
            json.put("brokers", ids);
            list.add(json);
        });
        return list;
    }

    private static Map<String, Object> encode(TopicPartition partition) {
        return object("topic", partition.topic(), "partition", partition.partition());
    }

    private static Map<String, Object> object(String name, Object value, String secondName, Object secondValue) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(name, value);
        json.put(secondName, secondValue);
        return json;
    }

    /**
     * Decodes the balancer's state, without its demotions.
     *
     * @throws IllegalArgumentException if the data is invalid, or of a newer version
     */
    public static BalancerState decode(byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(STATE, data);
        SortedMap<String, Factor> factors = new TreeMap<>();
        for (Fields each : fields.objects(FACTORS)) {
            factors.put(
                    each.text("topic"), new Factor(Uuid.fromString(each.text("topic_id")), each.integer("replicas")));
        }
        Orders orders = new Orders(
                constant(fields, "mode", Mode.class),
                fields.flag("paused"),
                constant(fields, "task", Task.class),
                fields.number("throttle"),
                new TreeSet<>(fields.integers("drained")),
                factors);
        SortedSet<ThrottledReplica> replicas = new TreeSet<>();
        for (boolean leader : List.of(true, false)) {
            for (Fields each : fields.objects(leader ? "throttled_leaders" : "throttled_followers")) {
                each.integers("brokers").forEach(id -> replicas.add(new ThrottledReplica(partition(each), id, leader)));
            }
        }
        SortedMap<Integer, Set<String>> rates = new TreeMap<>();
        fields.objects("throttled_brokers")
                .forEach(each -> rates.put(each.integer("broker"), Set.copyOf(each.texts("rates"))));
        return new BalancerState(
                orders,
                fields.objects("moves").stream().map(BalancerZNode::move).toList(),
                rates,
                replicas,
                Demotions.NONE);
    }

    public static byte[] encodeDemotions(Demotions demotions) {
        Map<Integer, Set<TopicPartition>> displaced = new TreeMap<>();
        demotions.displaced().forEach((partition, broker) -> displaced
                .computeIfAbsent(broker, id -> new TreeSet<>())
                .add(partition));
        Map<String, Object> json = object("version", VERSION, "demoted", List.copyOf(demotions.demoted()));
        json.put("returning", List.copyOf(demotions.returning()));
        json.put(
                "displaced",
                displaced.entrySet().stream()
                        .map(each -> object("broker", each.getKey(), "partitions", Fields.byTopic(each.getValue())))
                        .toList());
        return Json.bytes(json);
    }

    /**
     * Decodes the demotions.
     *
     * @throws IllegalArgumentException if the data is invalid, or of a newer version
     */
    public static Demotions decodeDemotions(byte @Nullable [] data) {
        Fields fields = Fields.ofBarnabas(DEMOTIONS, data);
        SortedMap<TopicPartition, Integer> displaced = new TreeMap<>();
        for (Fields each : fields.objects("displaced")) {
            each.partitions("partitions").forEach(partition -> displaced.put(partition, each.integer("broker")));
        }
        return new Demotions(
                new TreeSet<>(fields.integers("demoted")), new TreeSet<>(fields.integers("returning")), displaced);
    }

    private static Move move(Fields fields) {
        SortedMap<Integer, String> copies = new TreeMap<>();
        fields.textMap("copies").forEach((broker, dir) -> copies.put(Integer.valueOf(broker), dir));
        return new Move(
                partition(fields),
                fields.integers("from"),
                fields.integers("to"),
                copies,
                fields.number("bytes"),
                fields.number("write_rate"),
                constant(fields, "goal", Goal.class),
                fields.text("reason"));
    }

    private static TopicPartition partition(Fields fields) {
        return new TopicPartition(fields.text("topic"), fields.integer("partition"));
    }

    private static <E extends Enum<E>> E constant(Fields fields, String name, Class<E> type) {
        return BalancerState.named(type, fields.text(name))
                .orElseThrow(() -> new IllegalArgumentException(STATE + ": unknown " + name + " " + fields.text(name)));
    }
}
