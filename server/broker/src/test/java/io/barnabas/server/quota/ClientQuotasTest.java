package io.barnabas.server.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.security.ClientText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientQuotasTest {
    /** By precedence. */
    private static final List<String> LEVELS = List.of(
            "users/alice/clients/app",
            "users/alice/clients/<default>",
            "users/alice",
            "users/<default>/clients/app",
            "users/<default>/clients/<default>",
            "users/<default>",
            "clients/app",
            "clients/<default>");

    /** Kafka's default: ten whole windows of a second and the present one. */
    private static final int WINDOWS_S = 10;

    private long nowMs = 5_000;
    private final ClientQuotas quotas = new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, new ManualTime());

    private final class ManualTime implements Time {
        @Override
        public long milliseconds() {
            throw new AssertionError("wall-clock time can step back");
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }
    }

    private void set(String path, String key, String value) {
        quotas.update(new ConfigEntity(path), Map.of(key, value));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void shouldApplyTheFirstOfEightLevels(int first) {
        // Given
        for (int level = first; level < LEVELS.size(); level++) {
            set(LEVELS.get(level), "consumer_byte_rate", Integer.toString(level + 1));
        }

        // When / Then
        assertEquals((first + 1) * WINDOWS_S, quotas.fetch().of("alice", "app").burst());
        assertEquals(
                Double.POSITIVE_INFINITY, quotas.produce().of("alice", "app").burst(), "another quota");
    }

    @Test
    void shouldTellLongClientIdsApartWithoutKeepingThem() {
        // Given
        set("users/<default>/clients/<default>", "producer_byte_rate", "1000");
        String id = "x".repeat(30_000);

        // When
        assertTrue(quotas.produce().of("mallory", id + 1).record(1_000_000) > 0);
        assertEquals(0, quotas.produce().of("mallory", id + 2).record(1));

        // Then
        for (ClientLimits.Client client : quotas.produce().clients()) {
            assertTrue(client.clientId().length() <= ClientText.MAX_CHARS);
            assertTrue(quotas.produce().isLimited(client));
        }
    }

    @Test
    void shouldKnowNamesThatAreEncodedInZooKeeper() {
        set(ConfigEntity.userClient("CN=a, O=b", "<default>").path(), "producer_byte_rate", "7");

        assertEquals(70, quotas.produce().of("CN=a, O=b", "<default>").burst());
        assertEquals(
                Double.POSITIVE_INFINITY,
                quotas.produce().of("CN=a, O=b", "app").burst());
    }

    @Test
    void shouldDelayUntilTheAverageIsWithinTheLimit() {
        set("users/alice", "producer_byte_rate", "1000");

        assertEquals(0, quotas.produce().of("alice", "app").record(10_000));
        assertEquals(5_000, quotas.produce().of("alice", "other").record(5_000), "one limit for the user");
        assertEquals(0, quotas.produce().of("bob", "app").record(1_000_000));
        nowMs += 60_000;
        assertEquals(0, quotas.produce().of("alice", "app").record(10_000));
    }

    @Test
    void shouldCountClientIdsOfOneUserApartIfTheLimitIsForBoth() {
        set("users/<default>/clients/<default>", "producer_byte_rate", "1000");

        quotas.produce().of("alice", "app").record(1_000_000);

        assertEquals(0, quotas.produce().of("alice", "other").record(1));
        assertEquals(0, quotas.produce().of("bob", "app").record(1));
        assertTrue(quotas.produce().of("alice", "app").record(1) > 0);
    }

    @Test
    void shouldDelayForTimeOnThreadsForOneWindowAtMost() {
        set("clients/app", "request_percentage", "50");

        assertEquals(0, quotas.requestTime().of("alice", "app").record(500));
        assertEquals(1_000, quotas.requestTime().of("bob", "app").record(5_000), "one limit for the client id");
    }

    @Test
    void shouldFollowChangesOfLimits() {
        assertFalse(quotas.isActive());
        set("users/alice", "producer_byte_rate", "1000");
        assertTrue(quotas.isActive());
        quotas.produce().of("alice", "app").record(20_000);

        set("users/alice", "producer_byte_rate", "5000");
        assertEquals(0, quotas.produce().of("alice", "app").record(1));
        set("users/alice", "producer_byte_rate", "many");
        assertEquals(0, quotas.produce().of("alice", "app").record(1_000_000));
        quotas.update(new ConfigEntity("users/alice"), Map.of("SCRAM-SHA-256", "salt=..."));
        assertFalse(quotas.isActive());
    }

    @Test
    void shouldRefuseAFetchThatExceedsTheLimitButNotForever() {
        // Given
        set("users/alice", "consumer_byte_rate", "1000");
        quotas.fetch().of("alice", "app").admit(8_000);

        // When
        Admission refused = quotas.fetch().of("alice", "app").admit(50_000);

        // Then
        assertEquals(new Admission(false, 48_000), refused);
        assertEquals(new Admission(true, 0), quotas.fetch().of("alice", "app").admit(2_000), "it was not counted");
        nowMs += 48_000;
        assertEquals(
                new Admission(true, 40_000),
                quotas.fetch().of("alice", "app").admit(50_000),
                "a batch that is larger than the limit has to be sent at some time");
    }

    @Test
    void shouldTrackALimitedNumberOfClientIds() {
        // Given
        set("users/<default>/clients/<default>", "producer_byte_rate", "1000");

        // When
        for (int i = 0; i < TrackedUsage.MAX_KEYS + 20_000; i++) {
            quotas.produce().of("mallory", "id-" + i).record(1_000);
        }

        // Then
        assertEquals(TrackedUsage.MAX_KEYS + 1, quotas.produce().clients().size());
        assertTrue(quotas.produce().of("mallory", "one more").record(1) > 0, "the rest is counted together");
        assertEquals(0, quotas.produce().of("alice", "app").record(1), "but not with other users");

        // When
        nowMs += 20_000;
        quotas.produce().of("alice", "app").record(1);

        // Then
        assertEquals(1, quotas.produce().clients().size());
    }

    @Test
    void shouldGiveEachOfManyClientIdsItsOwnLimit() {
        // Given
        set("clients/<default>", "producer_byte_rate", "1000");

        // When, then
        for (int i = 0; i < TrackedUsage.MAX_KEYS; i++) {
            assertEquals(0, quotas.produce().of("alice", "id-" + i).record(9_000));
        }
    }

    @Test
    void shouldTrackMoreClientIdsWithALargerHeap() {
        assertEquals(10_000, TrackedUsage.maxKeys(256_000_000));
        assertEquals(93_750, TrackedUsage.maxKeys(6_000_000_000L));
    }

    @Test
    void shouldSaveUpChangesOfTopics() {
        set("users/alice", "controller_mutation_rate", "2");

        assertEquals(Admission.FREE, quotas.mutations().of("alice", "app").admit(30, true), "22 were saved up");
        assertEquals(
                new Admission(false, 4_000),
                quotas.mutations().of("alice", "app").admit(1, true));
        assertEquals(
                new Admission(true, 5_000),
                quotas.mutations().of("alice", "app").admit(2, false));
        nowMs += 5_000;
        assertEquals(Admission.FREE, quotas.mutations().of("alice", "app").admit(1, true));
        assertEquals(Admission.FREE, quotas.mutations().of("bob", "app").admit(1_000, true));
    }

    @Test
    void shouldLimitNewConnectionsOfAnAddress() throws UnknownHostException {
        // Given
        InetAddress limited = InetAddress.getByName("10.0.0.1");
        InetAddress other = InetAddress.getByName("10.0.0.2");
        assertEquals(0, quotas.connections().admit(limited));
        set("ips/<default>", "connection_creation_rate", "1000");
        set("ips/10.0.0.1", "connection_creation_rate", "1");

        // When / Then
        for (int i = 0; i < WINDOWS_S; i++) {
            assertEquals(0, quotas.connections().admit(limited));
        }
        assertEquals(1_000, quotas.connections().admit(limited));
        assertEquals(0, quotas.connections().admit(other));
        nowMs += 11_000;
        assertEquals(0, quotas.connections().admit(limited), "refused connections do not count");
        assertFalse(quotas.isActive(), "requests need not be measured for it");
    }
}
