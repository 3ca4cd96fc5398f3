package io.barnabas.controller;

import static io.barnabas.controller.Transcript.STATE_ZXID;

import io.barnabas.common.TopicPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.EligibleReplicas;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.LogEnd;
import io.barnabas.metadata.UncleanStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Partition t-0 on brokers 1, 2 and 3, led by 1, with min.insync.replicas=2 unless a test says otherwise. */
abstract class EligibleReplicasFixture {
    static final TopicPartition T0 = new TopicPartition("t", 0);
    static final List<Integer> ALL = List.of(1, 2, 3);

    final Map<Integer, Integer> defaults = new HashMap<>(Map.of(1, 2, 2, 2, 3, 2, 4, 2));
    final Map<Integer, BrokerRegistration> live = new TreeMap<>();
    Transcript transcript = new Transcript();
    long nextEpoch = STATE_ZXID + 1;

    void begin() {
        begin(6, List.of());
    }

    void begin(int lastOwnEpoch, List<UncleanStart> marks) {
        begin(ALL, lastOwnEpoch, marks);
    }

    /** The state was written by controller 6. */
    void begin(List<Integer> replicas, int lastOwnEpoch, List<UncleanStart> marks) {
        Transcript.brokers(1, 2, 3, 4).forEach(broker -> live.putIfAbsent(broker.id(), broker));
        var image = Transcript.image(
                List.copyOf(live.values()),
                List.of(Transcript.topic("t", replicas)),
                Map.of(T0, new LeaderAndIsr(1, replicas)));
        BrokerStarts starts = new BrokerStarts(defaults, Set.of(), marks);
        transcript.on(new ControllerEvent.Startup(
                new ClusterState(7, image, Set.of(), Set.of(), starts, Map.of(), lastOwnEpoch, true, Set.of())));
    }

    void stop(int... ids) {
        for (int id : ids) {
            live.remove(id);
            transcript.on(new ControllerEvent.BrokerChange(List.copyOf(live.values())));
        }
    }

    void startClean(int id) {
        start(id, List.of());
    }

    String startUnclean(int id) {
        return start(id, List.of(mark(id, nextEpoch)));
    }

    static UncleanStart mark(int id, long epoch) {
        return new UncleanStart(id + "-0", id, epoch, 1, Set.of(), Set.of(T0));
    }

    String start(int id, List<UncleanStart> marks) {
        live.put(id, Transcript.broker(id, nextEpoch++));
        Set<Integer> foreign = defaults.containsKey(id) ? Set.of() : Set.of(id);
        return transcript.on(new ControllerEvent.StartsPublished(new BrokerStarts(defaults, foreign, marks)))
                + transcript.on(new ControllerEvent.BrokerChange(List.copyOf(live.values())));
    }

    LeaderAndIsr now() {
        return transcript.leaderAndIsr(T0);
    }

    EligibleReplicas known() {
        return transcript.controller().context().trust().eligible(T0);
    }

    String state() {
        EligibleReplicas known = known();
        return "leader=" + now().leader() + " isr=" + now().isr()
                + (known == null ? "" : " eligible=" + known.eligible() + " unverified=" + known.unverified());
    }

    List<Integer> requested() {
        return transcript.controller().logsToCompare(Set.of(T0), false).getOrDefault(T0, List.of());
    }

    Map<TopicPartition, List<ReportedLog>> reports(LogEnd... ends) {
        List<ReportedLog> logs = new ArrayList<>();
        for (LogEnd end : ends) {
            logs.add(new ReportedLog(end, live.get(end.brokerId()).epoch(), now().leaderEpoch()));
        }
        return Map.of(T0, logs);
    }

    void report(LogEnd... ends) {
        transcript.on(new ControllerEvent.LogsReported(reports(ends), Set.of()));
    }

    void reportOverdue(LogEnd... ends) {
        transcript.on(new ControllerEvent.LogsReported(reports(ends), Set.of(T0)));
    }

    void startEmpty(int id) {
        start(id, List.of(new UncleanStart(id + "-0", id, nextEpoch, 1, Set.of(), Set.of())));
    }

    void setOnTopic(Integer minIsr, int version) {
        transcript.configs.put(ConfigEntity.topic("t"), new MinIsrSettings.Setting(minIsr, version));
    }
}
