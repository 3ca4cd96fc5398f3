package io.barnabas.feature.group.rules.common;

import io.barnabas.coordinator.common.CoordinatorResult;
import io.barnabas.coordinator.common.CoordinatorTimer;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** The timers of groups and members by name. Each timer runs as a separate event. */
public final class GroupTimers {
    private final CoordinatorTimer timer;

    public GroupTimers(CoordinatorTimer timer) {
        this.timer = timer;
    }

    private static LongFunction<CoordinatorResult> deciding(Consumer<GroupDecision> event) {
        return nowMs -> {
            GroupDecision decision = new GroupDecision(nowMs);
            event.accept(decision);
            return decision.result();
        };
    }

    /**
     * Sets a timer of one of Kafka 4's groups.
     *
     * @param kind one word
     * @param memberId empty for a timer of the whole group
     */
    public void schedule(String kind, String groupId, String memberId, long delayMs, Consumer<GroupDecision> event) {
        timer.schedule(key(kind, groupId, memberId), delayMs, deciding(event));
    }

    /** As {@link #schedule}, for the time within which a member must send a request. */
    public void scheduleTimeout(
            String kind, String groupId, String memberId, long delayMs, Consumer<GroupDecision> event) {
        timer.scheduleTimeout(key(kind, groupId, memberId), delayMs, deciding(event));
    }

    public void cancel(String kind, String groupId, String memberId) {
        timer.cancel(key(kind, groupId, memberId));
    }

    /** Sets the timer that ends the group's wait for its members to join. */
    public void scheduleJoin(Group group, long delayMs, Consumer<GroupDecision> event) {
        timer.scheduleTimeout("join " + group.id(), delayMs, deciding(event));
    }

    public void cancelJoin(Group group) {
        timer.cancel("join " + group.id());
    }

    /** Sets the timer that ends the group's wait for its members to request their assignment. */
    public void scheduleSync(Group group, long delayMs, Consumer<GroupDecision> event) {
        timer.scheduleTimeout("sync " + group.id(), delayMs, deciding(event));
    }

    public void cancelSync(Group group) {
        timer.cancel("sync " + group.id());
    }

    /** Sets the timer that ends the member's session. */
    public void scheduleSession(Group group, String memberId, long delayMs, Consumer<GroupDecision> event) {
        scheduleTimeout("session", group.id(), memberId, delayMs, event);
    }

    public void cancelSession(Group group, String memberId) {
        timer.cancel(key("session", group.id(), memberId));
    }

    /** Builds the key of a timer. Group ids can contain any character, so their length marks their end. */
    private static String key(String kind, String groupId, String memberId) {
        return kind + " " + groupId.length() + " " + groupId + " " + memberId;
    }

    /** Continues a long job after other events have run. */
    public void scheduleNext(String job, Consumer<GroupDecision> event) {
        timer.schedule("next " + job, 0, deciding(event));
    }

    public void cancelNext(String job) {
        timer.cancel("next " + job);
    }
}
