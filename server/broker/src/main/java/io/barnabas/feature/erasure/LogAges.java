package io.barnabas.feature.erasure;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.metadata.FinishedErasures;
import io.barnabas.storage.log.ErasureMark;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.manager.LogManager;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Writes the {@link ErasureMark}s of this broker's logs, and compares them with the finished erasures of their topics. An erasure only
 * finishes when each replica has marked its log, so a log without that mark is from an earlier time. Thread-safe.
 */
final class LogAges {
    private final LogManager logs;

    /** The logs that were empty while {@link #behind}. Their marks may lack erasures that had finished before. */
    private final Set<UnifiedLog> unsure = ConcurrentHashMap.newKeySet();

    /**
     * Whether the store has not been read since the last registration. An erasure waits only for registered brokers, so this one may have
     * missed some.
     */
    private volatile boolean behind;

    private volatile Known known = new Known(Set.of(), Map.of(), Map.of());

    /**
     * The erasures as they were last read from the store.
     *
     * @param confirmed the topics of the open erasures that all replicas have confirmed at some time. These may finish at any moment
     */
    private record Known(Set<Uuid> open, Map<Uuid, List<String>> confirmed, Map<String, FinishedErasures> finished) {
        FinishedErasures finishedOf(UnifiedLog log) {
            return finished.getOrDefault(log.topicPartition().topic(), FinishedErasures.NONE)
                    .of(log.topicId().orElse(Uuid.ZERO_UUID));
        }

        boolean isAnyMissedBy(UnifiedLog log, ErasureMark mark) {
            return finishedOf(log).isAnyMissedBy(log.topicPartition().partition(), mark.finished(), mark.further());
        }

        Set<Uuid> confirmedOf(UnifiedLog log) {
            return confirmed.entrySet().stream()
                    .filter(each ->
                            each.getValue().contains(log.topicPartition().topic()))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }

        /** The mark of a log that has all finished erasures. Its count falls if ZooKeeper was restored, because the numbers come again. */
        ErasureMark renew(UnifiedLog log, ErasureMark mark, Set<Uuid> added) {
            Set<Uuid> further = new HashSet<>(mark.further());
            further.retainAll(open);
            further.addAll(added);
            return new ErasureMark(finishedOf(log).count(), further);
        }
    }

    LogAges(LogManager logs) {
        this.logs = logs;
    }

    void onRegistered() {
        behind = true;
    }

    /**
     * Takes the state of the store, from one thread at a time.
     *
     * @param finished read after the open ones, so that no erasure that is done is missing in both
     */
    void update(List<Progress> open, Map<String, FinishedErasures> finished) {
        Known before = known;
        Map<Uuid, List<String>> confirmed = new HashMap<>();
        open.stream()
                .filter(each -> each.isConfirmedByAll()
                        || before.confirmed().containsKey(each.erasure().id()))
                .forEach(each ->
                        confirmed.put(each.erasure().id(), each.erasure().topicNames()));
        Known now = new Known(
                open.stream().map(each -> each.erasure().id()).collect(Collectors.toSet()), confirmed, finished);
        known = now;
        behind = false;
        unsure.removeIf(log -> !isMarkOutdated(log));
        if (!finished.equals(before.finished())
                && logs.allLogs().stream()
                        .anyMatch(log -> isMarkOutdated(log)
                                && !before.isAnyMissedBy(log, log.repair().erasureMark()))) {
            logs.requestRoles();
        }
    }

    /** Whether the log must not be served. An empty one gets its mark here, because it can only copy what the leader has now. */
    boolean isOutdated(UnifiedLog log) throws IOException {
        boolean wasBehind = behind;
        if (unsure.contains(log) || log.size() == 0) {
            log.repair().updateErasureMark(mark -> {
                Known now = known;
                Set<Uuid> confirmed = now.confirmedOf(log);
                return now.isAnyMissedBy(log, mark) || !mark.further().containsAll(confirmed)
                        ? now.renew(log, mark, confirmed)
                        : mark;
            });
            if (wasBehind) {
                unsure.add(log);
            } else {
                unsure.remove(log);
            }
        }
        return isMarkOutdated(log);
    }

    private boolean isMarkOutdated(UnifiedLog log) {
        return known.isAnyMissedBy(log, log.repair().erasureMark());
    }

    /** Marks a log that no longer has the records of an open erasure. That does not make up for one that it has missed. */
    void onErased(UnifiedLog log, Uuid erasure) throws IOException {
        log.repair().updateErasureMark(mark -> {
            Known now = known;
            if (!now.isAnyMissedBy(log, mark)) {
                return now.renew(log, mark, Set.of(erasure));
            }
            Set<Uuid> further = new HashSet<>(mark.further());
            further.add(erasure);
            return new ErasureMark(mark.finished(), further);
        });
    }

    /** Renews a log's mark, because an operator wants it served with the erased records that it may have. */
    void accept(UnifiedLog log) throws IOException {
        log.repair().updateErasureMark(mark -> known.renew(log, mark, Set.of()));
    }
}
