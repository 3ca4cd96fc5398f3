package io.barnabas.feature.balancer.rules;

import static io.barnabas.feature.balancer.rules.TestCluster.MB;
import static io.barnabas.feature.balancer.rules.TestCluster.dir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.balancer.Goal;
import io.barnabas.balancer.Move;
import io.barnabas.feature.balancer.rules.Snapshot.Broker;
import io.barnabas.feature.balancer.rules.Snapshot.LogDir;
import io.barnabas.feature.balancer.rules.Snapshot.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules that every plan keeps, on clusters with all kinds of trouble. {@code -Pthorough -Dclusters=N} tries more. */
@Tag("slow")
class RandomClustersTest {
    private static final int CLUSTERS = Integer.getInteger("clusters", 1_000);
    private static final int FIRST_CLUSTERS = 200;

    @Test
    void shouldMakeValidPlansAfterWhichNothingIsLeftToDo() {
        checkSeeds(0, FIRST_CLUSTERS);
    }

    @Test
    @Tag("thorough")
    void shouldMakeValidPlansForMoreClusters() {
        checkSeeds(FIRST_CLUSTERS, CLUSTERS);
    }

    private static void checkSeeds(int from, int to) {
        Map<Goal, Integer> goals = new EnumMap<>(Goal.class);
        for (int seed = from; seed < to; seed++) {
            try {
                check(new Random(seed)).moves().forEach(move -> goals.merge(move.goal(), 1, Integer::sum));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
        assertEquals(EnumSet.allOf(Goal.class), goals.keySet());
    }

    private static BalancePlan check(Random random) {
        TestCluster cluster = randomCluster(random);
        Planner.Options options = TestCluster.options(random.nextInt(4) == 0);
        Snapshot before = cluster.snapshot();
        BalancePlan plan = Planner.plan(before, options);

        assertEquals(plan, Planner.plan(shuffled(before, random), options));
        assertEquals(
                plan.moves().size(),
                plan.moves().stream().map(Move::partition).distinct().count());
        plan.moves().forEach(move -> checkMove(cluster, move));
        Map<String, Long> usedBefore = cluster.usedBytes();
        cluster.apply(plan);
        checkVolumes(cluster, usedBefore);
        checkDirs(cluster, plan);
        assertEquals(List.of(), Planner.plan(cluster.snapshot(), options).moves());
        assertEquals(List.of(), cluster.plan().moves());
        return plan;
    }

    private static void checkMove(TestCluster cluster, Move move) {
        Partition partition = cluster.partitions.get(move.partition());
        String what = move.toString();
        assertTrue(partition.movable(), what);
        assertEquals(partition.replicas(), move.from(), what);
        assertEquals(move.from().size(), Set.copyOf(move.to()).size(), what);
        assertEquals(move.from().size(), move.to().size(), what);
        checkRacks(racks(cluster, move.from()), racks(cluster, move.to()), what);
        assertTrue(move.copies().keySet().containsAll(move.added()), what);
        assertTrue(Collections.disjoint(move.added(), partition.barred()), what);
        assertFalse(move.reason().isBlank(), what);
        move.to().forEach(id -> assertTrue(cluster.brokers.get(id).alive(), what));
        move.copies().forEach((id, dir) -> {
            Broker target = cluster.brokers.get(id);
            assertFalse(target.drained() || target.restarting(), what);
            assertTrue(target.dirs().stream().anyMatch(each -> each.path().equals(dir)), what);
        });
        for (int id : move.from()) {
            Broker broker = cluster.brokers.get(id);
            if (broker.restarting() && !broker.drained()) {
                assertEquals(move.from().indexOf(id), move.to().indexOf(id), what);
            }
        }
    }

    private static void checkDirs(TestCluster cluster, BalancePlan plan) {
        for (Broker broker : cluster.brokers.values()) {
            for (LogDir dir : broker.dirs()) {
                assertEquals(
                        cluster.bytes(broker.id(), dir.path()),
                        plan.after().get(broker.id()).bytesByDir().get(dir.path()));
            }
        }
    }

    /** No volume that grows is filled too far. */
    private static void checkVolumes(TestCluster cluster, Map<String, Long> usedBefore) {
        Map<String, Long> used = cluster.usedBytes();
        for (Broker broker : cluster.brokers.values()) {
            for (LogDir dir : broker.dirs()) {
                String volume = TestCluster.volume(broker, dir);
                if (dir.totalBytes() > 0 && used.get(volume) > usedBefore.get(volume)) {
                    assertTrue(used.get(volume) <= 0.95 * dir.totalBytes(), broker.toString());
                }
            }
        }
    }

    /** The worst loss of any number of racks leaves as many replicas as before. The check before a move agrees. */
    private static void checkRacks(List<String> before, List<String> after, String what) {
        for (int lost = 0; lost <= after.size(); lost++) {
            assertTrue(survivors(after, lost) >= survivors(before, lost), what);
        }
        assertTrue(Racks.isAsSafe(before, after), what);
    }

    private static int survivors(List<String> racks, int lost) {
        return lost == 0
                ? racks.size()
                : racks.stream()
                        .distinct()
                        .mapToInt(rack -> survivors(
                                racks.stream()
                                        .filter(each -> !each.equals(rack))
                                        .toList(),
                                lost - 1))
                        .min()
                        .orElse(0);
    }

    private static List<String> racks(TestCluster cluster, List<Integer> replicas) {
        return replicas.stream()
                .map(cluster.brokers::get)
                .filter(Broker::alive)
                .map(broker -> String.valueOf(broker.rack()))
                .toList();
    }

    private static Snapshot shuffled(Snapshot snapshot, Random random) {
        Snapshot copy = new Snapshot(
                new ArrayList<>(snapshot.brokers()),
                new ArrayList<>(snapshot.partitions()),
                snapshot.caughtUp(),
                snapshot.factors());
        Collections.shuffle(copy.brokers(), random);
        Collections.shuffle(copy.partitions(), random);
        return copy;
    }

    private static TestCluster randomCluster(Random random) {
        TestCluster cluster = new TestCluster();
        int brokers = 1 + random.nextInt(12);
        int racks = random.nextInt(5);
        for (int id = 1; id <= brokers; id++) {
            cluster.brokers(racks == 0 || random.nextInt(40) == 0 ? null : "rack" + random.nextInt(racks));
            cluster.dirs(
                    id,
                    Stream.of("/a", "/b", "/c")
                            .limit(random.nextBoolean() ? 1 : 1 + random.nextInt(3))
                            .map(path -> dir(path, -1, 0))
                            .toArray(LogDir[]::new));
        }
        addPartitions(cluster, random);
        boolean tight = random.nextInt(3) == 0;
        for (int id = 1; id <= brokers; id++) {
            List<LogDir> dirs = new ArrayList<>();
            for (LogDir dir : cluster.brokers.get(id).dirs()) {
                long other = random.nextInt(500) * MB;
                double fill = tight ? 0.55 + 0.44 * random.nextDouble() : 0.01 + 0.9 * random.nextDouble();
                long total = (long) ((other + cluster.bytes(id, dir.path())) / fill) + MB;
                dirs.add(random.nextInt(30) == 0 ? dir : dir(dir.path(), total, other));
            }
            cluster.dirs(id, dirs.toArray(LogDir[]::new));
        }
        for (int id = 1; id <= brokers; id++) {
            if (random.nextInt(4) == 0) {
                shareVolume(cluster, id, Math.min(brokers, id + random.nextInt(2)));
                id++;
            }
        }
        for (int id = 1; id <= brokers; id++) {
            cluster.state(id, random.nextInt(20) > 0, random.nextInt(20) == 0, random.nextInt(12) == 0);
        }
        return cluster;
    }

    /** Joins the volumes of one or two brokers. */
    private static void shareVolume(TestCluster cluster, int first, int last) {
        List<Broker> sharers =
                Stream.of(first, last).distinct().map(cluster.brokers::get).toList();
        List<LogDir> all =
                sharers.stream().flatMap(broker -> broker.dirs().stream()).toList();
        long total =
                all.stream().mapToLong(dir -> Math.max(MB, dir.totalBytes())).sum();
        long other = all.stream().mapToLong(LogDir::otherBytes).sum();
        sharers.forEach(broker -> cluster.dirs(
                broker.id(),
                broker.dirs().stream()
                        .map(dir -> new LogDir(dir.path(), total, other, "shared" + first))
                        .toArray(LogDir[]::new)));
    }

    /** Some brokers are new and empty. Sizes and rates are even in some clusters, and span several magnitudes in others. */
    private static void addPartitions(TestCluster cluster, Random random) {
        List<Integer> used = new ArrayList<>(cluster.brokers.keySet());
        used.removeIf(id -> id > 1 && random.nextInt(5) == 0);
        double skew = 1 + 8 * random.nextDouble();
        Set<Integer> unfit = new HashSet<>(random.nextInt(4) == 0 ? cluster.brokers.keySet() : Set.of());
        unfit.removeIf(id -> random.nextInt(3) > 0);
        double encrypted = 1.5 * random.nextDouble();
        double newTopics = Math.pow(random.nextDouble(), 4);
        int factor = 1;
        double size = 1;
        double traffic = 1;
        for (int left = random.nextInt(300); left > 0; left--) {
            if (cluster.topic == null || random.nextDouble() < newTopics) {
                cluster.topic("topic" + left);
                factor = 1 + random.nextInt(random.nextBoolean() ? 3 : 6);
                size = Math.pow(random.nextDouble(), 4);
                traffic = Math.pow(random.nextDouble(), 4);
            }
            Collections.shuffle(used, random);
            List<Integer> replicas = List.copyOf(
                    used.subList(0, Math.min(used.size(), random.nextInt(20) == 0 ? 1 + random.nextInt(3) : factor)));
            List<String> dirs = replicas.stream()
                    .map(id -> cluster.brokers.get(id).dirs())
                    .map(all -> all.get(random.nextInt(all.size())).path())
                    .toList();
            long bytes = random.nextInt(6) == 0 ? 0 : (long) (Math.pow(random.nextDouble(), skew) * size * 1_000 * MB);
            long rate = random.nextBoolean() ? 0 : (long) (Math.pow(random.nextDouble(), skew) * traffic * 5 * MB);
            cluster.barred = random.nextDouble() < encrypted ? unfit : Set.of();
            cluster.add(replicas, dirs, bytes, rate, random.nextInt(25) > 0);
        }
    }
}
