package io.barnabas.coordination.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.store.MetadataStore.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeFollowerTest {
    private static final String FOLDER = "/changes";
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);
    private static final CompletableFuture<Void> FAILED =
            CompletableFuture.failedFuture(new IllegalStateException("unreadable"));

    private final Queue<Runnable> retries = new ArrayDeque<>();
    private final List<Long> backoffsMs = new ArrayList<>();
    private final List<String> applied = new ArrayList<>();
    private final Metrics metrics = new Metrics();
    private long nowMs = 5;
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(Runnable::run, () -> nowMs);
    private final InMemoryMetadataStore store = server.connect();
    private long aheadMs;
    private int reloads;
    private CompletableFuture<Void> loadResult = DONE;
    private CompletableFuture<Void> changeResult = DONE;

    private final Time time = new Time() {
        @Override
        public long milliseconds() {
            return nowMs + aheadMs;
        }

        @Override
        public long expiryTimeMs() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }
    };
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            retries.add(task);
            backoffsMs.add(unit.toMillis(delay));
            return null;
        }
    };

    @BeforeEach
    void start() {
        NotificationFolder folder = new NotificationFolder(store, time, FOLDER, "change_", (name, data) -> {
            applied.add(new String(data, UTF_8));
            return changeResult;
        });
        ChangeFollower.State state = new ChangeFollower.State("things", List.of(FOLDER), List.of(folder), () -> {
            reloads++;
            return loadResult;
        });
        new ChangeFollower(store, time, timer, metrics, state).start(() -> DONE).join();
    }

    private static Write notification(String text) {
        return Write.createSequential(FOLDER + "/change_", text == null ? null : text.getBytes(UTF_8));
    }

    private void announce(String text) {
        server.write(List.of(notification(text)));
    }

    private void reconnectAfter(long awayMs) {
        store.suspend();
        nowMs += awayMs;
        store.reconnect();
    }

    private Object ageMs() {
        MetricName name = MetricName.of("kafka.server", "StoredState", "AgeMs").with("state", "things");
        return ((Gauge) metrics.get(name)).value();
    }

    @Test
    void shouldStartAlthoughTheCreationOfAFolderGetsNoAnswer() {
        // Given
        var state = new ChangeFollower.State("others", List.of("/others"), List.of(), () -> DONE);
        store.loseReplies(1);

        // When
        CompletableFuture<Void> started = new ChangeFollower(store, time, timer, metrics, state).start(() -> DONE);

        // Then the first attempt succeeds, because a broker exits if that of its ACLs fails
        started.join();
        assertEquals(List.of(), backoffsMs);
    }

    @Test
    void shouldReloadAfterEveryNewSession() {
        // When
        store.expire();
        announce("a");

        // Then
        assertEquals(1, reloads);
        assertEquals(List.of("a"), applied);
    }

    @Test
    void shouldReloadInTheSameSessionOnlyIfNotificationsCanBeDeleted() {
        // When / Then
        reconnectAfter(NotificationFolder.LIFETIME_MS);
        assertEquals(0, reloads);
        reconnectAfter(NotificationFolder.LIFETIME_MS + 1);
        assertEquals(1, reloads);
    }

    @Test
    void shouldKeepNewNotificationsWhileTheClockIsAhead() {
        aheadMs = 2 * NotificationFolder.LIFETIME_MS;

        announce("first");
        announce("second");

        assertEquals(2, store.children(FOLDER).join().size());
    }

    @Test
    void shouldRepeatAFailedReloadWithTheNextConnection() {
        // Given
        loadResult = FAILED;
        store.expire();

        // When
        loadResult = DONE;
        reconnectAfter(1);
        reconnectAfter(1);
        retries.remove().run();

        // Then
        assertEquals(2, reloads);
    }

    @Test
    void shouldApplyChangesAndGrowOlderWhileReloadsFail() {
        // Given
        loadResult = FAILED;
        store.expireUnnoticed();
        announce("while away");

        // When
        store.learnOfExpiry();
        for (int i = 0; i < 6; i++) {
            nowMs += 10;
            retries.remove().run();
        }
        announce("later");

        // Then
        assertEquals(List.of("while away", "later"), applied);
        assertEquals(List.of(1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 30_000L, 30_000L), backoffsMs);
        assertEquals(60L, ageMs());

        // When
        loadResult = DONE;
        retries.remove().run();

        // Then
        assertEquals(0L, ageMs());
        assertEquals(0, retries.size());
    }

    @Test
    void shouldReloadAfterANotificationThatCannotBeApplied() {
        // When
        server.write(List.of(notification(null), notification("good")));
        retries.remove().run();

        // Then
        assertEquals(List.of("good"), applied);
        assertEquals(1, reloads);
    }

    @Test
    void shouldFollowAFolderThatWasDeleted() {
        // Given
        announce("before");

        // When
        server.write(List.of(Write.delete(FOLDER + "/change_0000000000", 0)));
        server.write(List.of(Write.delete(FOLDER, 0)));
        retries.remove().run();
        announce("after");

        // Then
        assertEquals(List.of("before", "after"), applied);
    }

    @Test
    void shouldHaveAnAgeOnlyWithoutAConnection() {
        // When / Then
        nowMs += 1_000_000;
        assertEquals(0L, ageMs());
        store.suspend();
        nowMs += 70;
        assertEquals(70L, ageMs());
        store.reconnect();
        assertEquals(0L, ageMs());
    }

    @Test
    void shouldBeAsOldAsTheOldestChangeThatIsNotApplied() {
        // Given
        CompletableFuture<Void> first = new CompletableFuture<>();
        changeResult = first;
        announce("first");
        nowMs += 100;
        changeResult = new CompletableFuture<>();
        announce("second");
        nowMs += 10;

        // When / Then
        assertEquals(110L, ageMs());
        first.complete(null);
        assertEquals(10L, ageMs());
        changeResult.complete(null);
        assertEquals(0L, ageMs());
    }
}
