package io.barnabas.console.action;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Plans that wait for their users' confirmation, each under a CSRF token. So exactly what a user has seen happens, and only
 * once. Thread-safe.
 */
final class PendingPlans {
    static final long MAX_AGE_MS = TimeUnit.MINUTES.toMillis(10);
    /** The most plans that are kept, because each can take some MB. */
    static final int MAX_PLANS = 20;

    private final Time time;

    @GuardedBy("this")
    private final Map<String, Pending> byToken = new LinkedHashMap<>();

    private record Pending(ActionPlan plan, KafkaPrincipal principal, long sinceMs) {}

    PendingPlans(Time time) {
        this.time = time;
    }

    /** Keeps a plan and returns its token. */
    synchronized String add(ActionPlan plan, KafkaPrincipal principal) {
        removeOld();
        if (byToken.size() == MAX_PLANS) {
            evictFor(principal);
        }
        String token = Uuid.randomUuid().toString();
        byToken.put(token, new Pending(plan, principal, time.milliseconds()));
        return token;
    }

    /** Removes a plan and returns it. Returns null if this user has none under the token, or it is too old. */
    synchronized ActionPlan take(String token, KafkaPrincipal principal) {
        removeOld();
        Pending pending = byToken.get(token);
        if (pending == null || !pending.principal().equals(principal)) {
            return null;
        }
        byToken.remove(token);
        return pending.plan();
    }

    /** Removes the oldest plan of the user who has the most, so that a user with many previews loses only their own. */
    @GuardedBy("this")
    private void evictFor(KafkaPrincipal adding) {
        // The adding user is first, and so loses in a tie.
        Map<KafkaPrincipal, List<String>> tokens = new LinkedHashMap<>(Map.of(adding, new ArrayList<>()));
        byToken.forEach((token, pending) -> tokens.computeIfAbsent(pending.principal(), user -> new ArrayList<>())
                .add(token));
        byToken.remove(Collections.max(tokens.values(), Comparator.comparingInt(List::size))
                .get(0));
    }

    @GuardedBy("this")
    private void removeOld() {
        long oldestMs = time.milliseconds() - MAX_AGE_MS;
        byToken.values().removeIf(pending -> pending.sinceMs() < oldestMs);
    }
}
