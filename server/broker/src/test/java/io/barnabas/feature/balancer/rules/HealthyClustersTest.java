package io.barnabas.feature.balancer.rules;

import static io.barnabas.feature.balancer.rules.TestCluster.MB;
import static io.barnabas.feature.balancer.rules.TestCluster.dir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.feature.balancer.rules.Snapshot.Broker;
import io.barnabas.feature.balancer.rules.Snapshot.LogDir;
import io.barnabas.feature.balancer.rules.Snapshot.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The results of plans for random clusters in which nothing is down or full. {@code -Pthorough -Dclusters=N} tries more. */
class HealthyClustersTest {
    private static final int CLUSTERS = Integer.getInteger("clusters", 1_000) / 5;
    private static final int FIRST_CLUSTERS = 20;
    private static final int TOPICS = 6;
    private static final int DAYS = 30;

    @Test
    void shouldSpreadEachTopicAndThenRestForAMonth() {
        IntStream.range(0, FIRST_CLUSTERS).forEach(HealthyClustersTest::check);
    }

    @Test
    @Tag("thorough")
    void shouldDoSoForMoreClusters() {
        IntStream.range(FIRST_CLUSTERS, CLUSTERS).forEach(HealthyClustersTest::check);
    }

    private static void check(int seed) {
        Random random = new Random(seed);
        TestCluster cluster = grownCluster(random);

        cluster.apply(Planner.plan(cluster.snapshot(), TestCluster.options(true)));

        for (int topic = 0; topic < TOPICS; topic++) {
            checkTopic(cluster, "topic" + topic, "seed " + seed);
        }
        checkMonth(cluster, random, "seed " + seed);
    }

    /** Each count is its share, give or take 10 % or the rounding. */
    private static void checkTopic(TestCluster cluster, String topic, String what) {
        List<Long> replicas = cluster.counts(topic, false);
        List<Long> leaders = cluster.counts(topic, true);
        double capacity = cluster.brokers.values().stream()
                .mapToLong(HealthyClustersTest::capacity)
                .sum();
        for (Broker broker : cluster.brokers.values()) {
            // Each rack has one replica of each partition.
            long inRack = cluster.brokers.values().stream()
                    .filter(other -> Objects.equals(other.rack(), broker.rack()))
                    .count();
            double share = broker.rack() == null ? sum(replicas) * capacity(broker) / capacity : sum(leaders) / inRack;
            double tolerance = Math.max(1.05, (broker.rack() == null ? 0.1 : 0.15) * share);
            assertEquals(share, (double) replicas.get(broker.id() - 1), tolerance, what + replicas);
        }
        // A small disk may have too few replicas to lead the mean. The others then lead the rest.
        double mean = sum(leaders) / leaders.size();
        double tolerance = Math.max(1, 0.1 * mean);
        List<Double> shares = cluster.brokers.values().stream()
                .map(broker -> sum(leaders) * capacity(broker) / capacity)
                .toList();
        for (int i = 0; i < leaders.size(); i++) {
            assertTrue(leaders.get(i) >= Math.min(mean, shares.get(i)) - tolerance, what + leaders);
            assertTrue(leaders.get(i) <= Collections.max(shares) + tolerance, what + leaders);
        }
    }

    /** Each topic grows by up to 1 % a day, and swings by 15 % with its retention. The partitions differ by a segment. */
    private static void checkMonth(TestCluster cluster, Random random, String what) {
        List<Partition> first = List.copyOf(cluster.partitions.values());
        double[] growth = random.doubles(TOPICS, 1, 1.01).toArray();
        for (int day = 0; day < DAYS; day++) {
            Map<String, Double> factors = new HashMap<>();
            for (int topic = 0; topic < TOPICS; topic++) {
                factors.put("topic" + topic, Math.pow(growth[topic], day) * (1 + 0.15 * Math.sin(day + topic / 3.0)));
            }
            for (Partition each : first) {
                double factor = factors.get(each.name().topic()) * (0.98 + 0.04 * random.nextDouble());
                cluster.partitions.put(
                        each.name(),
                        new Partition(
                                each.name(),
                                each.replicas(),
                                each.dirs(),
                                (long) (factor * each.bytes()),
                                (long) (factor * each.writeRate()),
                                true,
                                each.barred()));
            }
            assertEquals(List.of(), cluster.plan().moves(), what + ", day " + day);
        }
    }

    /** The last broker is new. Either the disks may differ up to fourfold, or the racks may differ in size. It is 40 % full. */
    private static TestCluster grownCluster(Random random) {
        TestCluster cluster = new TestCluster();
        int brokers = 8 + random.nextInt(4);
        boolean racks = random.nextInt(3) == 0;
        IntStream.rangeClosed(1, brokers).forEach(id -> cluster.brokers(racks ? "rack" + id % 3 : null));
        List<Integer> old = new ArrayList<>(IntStream.range(1, brokers).boxed().toList());
        for (int topic = 0; topic < TOPICS; topic++) {
            cluster.topic("topic" + topic);
            int factor = racks ? 3 : 2 + random.nextInt(2);
            long bytes = topic == 0 ? 0 : (long) (Math.pow(1_000, random.nextDouble()) * 10 * MB);
            long rate = topic == 0 ? 0 : (long) (Math.pow(1_000, random.nextDouble()) * 1_000);
            for (int left = 60 + random.nextInt(140); left > 0; left--) {
                Collections.shuffle(old, random);
                double own = 0.9 + 0.2 * random.nextDouble();
                cluster.add(
                        1,
                        (long) (own * bytes),
                        (long) (own * rate),
                        old.subList(0, factor).toArray(Integer[]::new));
            }
        }
        int[] sizes =
                random.ints(brokers, 1, racks || random.nextBoolean() ? 2 : 5).toArray();
        double used =
                cluster.usedBytes().values().stream().mapToLong(Long::longValue).sum();
        long unit = (long) (used / 0.4 / IntStream.of(sizes).sum());
        cluster.brokers.keySet().forEach(id -> cluster.dirs(id, dir("/a", unit * sizes[id - 1], 0)));
        return cluster;
    }

    private static long capacity(Broker broker) {
        return broker.dirs().stream().mapToLong(LogDir::totalBytes).sum();
    }

    private static double sum(List<Long> counts) {
        return counts.stream().mapToLong(Long::longValue).sum();
    }
}
