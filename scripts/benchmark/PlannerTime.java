import io.barnabas.balancer.Goal;
import io.barnabas.common.TopicPartition;
import io.barnabas.feature.balancer.rules.BalancePlan;
import io.barnabas.feature.balancer.rules.Planner;
import io.barnabas.feature.balancer.rules.Snapshot;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Times the balancer's planner: PlannerTime PARTITIONS ROUNDS. The cluster has 100 brokers in three racks, each with two log
 * directories. Nine brokers are new and one is drained. Prints the milliseconds and the moves of each round; the first is cold.
 */
public class PlannerTime {
    private static final int BROKERS = 100;
    private static final int OLD_PER_RACK = 30;
    private static final List<String> DIRS = List.of("/a", "/b");

    public static void main(String[] args) {
        Snapshot snapshot = cluster(Integer.parseInt(args[0]), new Random(1));
        Planner.Options options = new Planner.Options(EnumSet.allOf(Goal.class), 32 << 20, false);
        for (int round = Integer.parseInt(args[1]); round > 0; round--) {
            long start = System.nanoTime();
            BalancePlan plan = Planner.plan(snapshot, options);
            System.out.println(
                    (System.nanoTime() - start) / 1_000_000 + " " + plan.moves().size());
        }
    }

    private static Snapshot cluster(int count, Random random) {
        List<Snapshot.LogDir> dirs = DIRS.stream()
                .map(path -> new Snapshot.LogDir(path, 20L << 40, 0, null))
                .toList();
        List<Snapshot.Broker> brokers = new ArrayList<>();
        for (int id = 0; id < BROKERS; id++) {
            brokers.add(new Snapshot.Broker(id, "rack" + id % 3, true, false, id == 0, dirs));
        }
        List<Snapshot.Partition> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<Integer> replicas = new ArrayList<>();
            List<String> where = new ArrayList<>();
            for (int replica = 0; replica < 3; replica++) {
                replicas.add(3 * random.nextInt(OLD_PER_RACK) + (i + replica) % 3);
                where.add(DIRS.get(random.nextInt(DIRS.size())));
            }
            // Few are large or busy.
            long bytes = (long) (Math.pow(random.nextDouble(), 8) * 1e10);
            long writeRate = (long) (Math.pow(random.nextDouble(), 20) * 1e6);
            partitions.add(new Snapshot.Partition(
                    new TopicPartition("topic-" + i / 50, i % 50), replicas, where, bytes, writeRate, true, Set.of()));
        }
        return new Snapshot(brokers, partitions, Set.of(), Map.of());
    }
}
