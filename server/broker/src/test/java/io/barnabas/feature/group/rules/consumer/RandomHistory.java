package io.barnabas.feature.group.rules.consumer;

import io.barnabas.common.message.ConsumerGroupHeartbeatRequestData;
import io.barnabas.common.message.GroupMetadataValue;
import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordinator.common.CoordinatorRecord;
import io.barnabas.feature.group.rules.ShardRunner;
import io.barnabas.feature.group.rules.common.GroupRecords;
import io.barnabas.feature.share.rules.state.ShareStateStore;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A random history of one group id, which members of all protocols use in turn and together. */
public final class RandomHistory {
    private final Consumers group = new Consumers(4);
    private final ShardRunner runner = group.runner;
    private final Random random;
    private final Consumers.Modern fixed = group.new Modern("static");
    private final List<Consumers.Client> clients =
            List.of(group.new Modern("a"), group.new Modern("b"), fixed, group.new Classic(), group.new Classic());

    public RandomHistory(long seed) {
        random = new Random(seed);
        fixed.instanceId = "instance";
        runner.shareStates = (ShareStateStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ShareStateStore.class},
                (proxy, method, args) -> CompletableFuture.completedFuture(null));
        runner.crash();
    }

    /** All records so far. */
    public List<CoordinatorRecord> log() {
        return runner.log;
    }

    /** The type of the group, or an empty string if there is none. */
    public String type() {
        return group.listed().split(" ", -1)[0];
    }

    public void step() {
        Consumers.Client client = clients.get(random.nextInt(clients.size()));
        switch (random.nextInt(21)) {
            case 0, 1, 2 -> client.step();
            case 3, 4 -> group.settle(client);
            case 5, 6 -> client.leave();
            case 7 -> replaceStaticMember();
            case 8 -> subscribeToRegex("t" + random.nextInt(2) + "?");
            case 9 -> group.commit("", -1, random.nextInt(4));
            case 10 -> group.commit(client.id, client.epoch, random.nextInt(4));
            case 11 -> shareHeartbeat(random.nextInt(2) - 1);
            case 12 -> delete();
            case 13 -> runner.run(shard -> shard.expireOffsets(runner.nowMs() + 100_000_000));
            case 14 -> runner.crash();
            case 15 -> runner.nextAppendError = Errors.NOT_ENOUGH_REPLICAS;
            case 16 -> visitApacheWithZooKeeper();
            case 17 -> runner.waitMs(1_000);
            case 18 -> reuseForShareGroup();
            default -> runner.waitMs(100_000);
        }
    }

    private void delete() {
        runner.run(shard -> shard.deleteGroup(group.from(2), "g", result -> {}));
    }

    private void reuseForShareGroup() {
        group.commit("", -1, 0);
        delete();
        shareHeartbeat(0);
    }

    private void replaceStaticMember() {
        fixed.leave();
        fixed.id = "static-" + random.nextInt(3);
        fixed.step();
    }

    private void subscribeToRegex(String regex) {
        ConsumerGroupHeartbeatRequestData join =
                group.new Modern("r").request().setSubscribedTopicNames(null).setSubscribedTopicRegex(regex);
        group.send(join);
        runner.decide(decision -> runner.shard.consumers().onRegexResolved(decision, "g", regex, Set.of("t"), 0));
    }

    private void shareHeartbeat(int epoch) {
        ShareGroupHeartbeatRequestData request = new ShareGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberId("s" + random.nextInt(2))
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(List.of("t"));
        runner.decide(decision -> runner.shard.shares().heartbeat(decision, group.from(1), request, response -> {}));
    }

    /** Such a broker skips the records of a consumer group, and writes a classic group or its tombstone. */
    private void visitApacheWithZooKeeper() {
        if (type().equals("consumer")) {
            runner.log.add(GroupRecords.groupMetadata("g", new GroupMetadataValue().setProtocolType("consumer")));
            if (random.nextBoolean()) {
                runner.log.add(GroupRecords.groupTombstone("g"));
            }
            runner.crash();
        }
    }
}
