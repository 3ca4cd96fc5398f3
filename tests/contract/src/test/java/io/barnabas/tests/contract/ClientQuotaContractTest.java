package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.quota.Admission;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kafka.server.ClientQuotaManager;
import kafka.server.ControllerMutationQuota;
import kafka.server.ControllerMutationQuotaManager;
import kafka.server.QuotaType;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.network.Session;
import org.apache.kafka.server.config.ClientQuotaManagerConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.Option;

/** Checks that clients are throttled for as long as in Apache Kafka under the same quotas. */
@Tag("slow")
class ClientQuotaContractTest {
    private static final List<String> USERS = List.of("alice", "bob");
    private static final List<String> CLIENT_IDS = List.of("app", "tool", "");
    private static final double[] LIMITS = {0, 1, 500, 1_000, 20_000};
    private static final int CASES = 300;
    private static final int RECORDS = 60;

    private final ManualTime time = new ManualTime();

    /** The clock that both implementations use. */
    private static final class ManualTime implements Time {
        private long nowMs = 1_000_000;

        @Override
        public long milliseconds() {
            return nowMs;
        }

        @Override
        public long nanoseconds() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }

        @Override
        public void sleep(long ms) {
            nowMs += ms;
        }

        @Override
        public void waitObject(Object object, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException();
        }
    }

    /** A user and a client id that can have a quota. An unspecified part is null. */
    private record Entity(String user, String clientId) {
        ConfigEntity path() {
            if (user == null) {
                return new ConfigEntity("clients/" + clientId);
            }
            return new ConfigEntity("users/" + user + (clientId == null ? "" : "/clients/" + clientId));
        }
    }

    @Test
    void shouldDelayClientsAsLongAsApache() {
        int delays = 0;
        for (int seed = 0; seed < CASES; seed++) {
            // Given
            Random random = new Random(seed);
            ClientQuotas ours = quotas();
            ClientQuotaManager apaches = new ClientQuotaManager(
                    new ClientQuotaManagerConfig(), metrics(), QuotaType.Produce$.MODULE$, time, "", Option.empty());
            String setting = setLimits(random, ours, apaches, "producer_byte_rate");

            // When / Then
            for (int i = 0; i < RECORDS; i++) {
                time.sleep(random.nextInt(10) == 0 ? random.nextInt(15_000) : random.nextInt(500));
                String user = pick(random, USERS);
                String clientId = pick(random, CLIENT_IDS);
                int bytes = random.nextInt(20_000);
                String message = "seed " + seed + ", record " + i + " of " + user + "/" + clientId + ", " + setting;
                int expected = Math.max(
                        0,
                        apaches.maybeRecordAndGetThrottleTimeMs(session(user), clientId, bytes, time.milliseconds()));
                assertEquals(expected, ours.produce().of(user, clientId).record(bytes), 1, message);
                delays += expected > 0 ? 1 : 0;
            }
            apaches.shutdown();
        }
        assertTrue(delays > CASES, "clients were delayed: " + delays);
    }

    @Test
    void shouldLimitChangesOfTopicsAsApache() {
        int refusals = 0;
        for (int seed = 0; seed < CASES; seed++) {
            // Given
            Random random = new Random(seed);
            ClientQuotas ours = quotas();
            ControllerMutationQuotaManager apaches = new ControllerMutationQuotaManager(
                    new ClientQuotaManagerConfig(), metrics(), time, "", Option.empty());
            String setting = setLimits(random, ours, apaches, "controller_mutation_rate");

            // When / Then
            for (int i = 0; i < RECORDS; i++) {
                time.sleep(random.nextInt(2_000));
                String user = pick(random, USERS);
                String clientId = pick(random, CLIENT_IDS);
                boolean strict = random.nextBoolean();
                int partitions = random.nextInt(30_000);
                ControllerMutationQuota expected = strict
                        ? apaches.newStrictQuotaFor(session(user), clientId)
                        : apaches.newPermissiveQuotaFor(session(user), clientId);
                boolean granted = isGranted(expected, partitions);
                Admission admission = ours.mutations().of(user, clientId).admit(partitions, strict);
                String message = "seed " + seed + ", change " + i + " of " + user + "/" + clientId + ", " + setting;
                assertEquals(granted, admission.granted(), message);
                assertEquals(expected.throttleTime(), admission.delayMs(), 1, message);
                refusals += granted ? 0 : 1;
            }
            apaches.shutdown();
        }
        assertTrue(refusals > CASES, "changes were refused: " + refusals);
    }

    private ClientQuotas quotas() {
        return new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, new io.barnabas.common.Time() {
            @Override
            public long milliseconds() {
                return time.milliseconds();
            }

            @Override
            public long nanoseconds() {
                return time.nanoseconds();
            }
        });
    }

    private Metrics metrics() {
        return new Metrics(time);
    }

    /** Sets a few random limits on both sides, and describes them. */
    private static String setLimits(Random random, ClientQuotas ours, ClientQuotaManager apaches, String key) {
        List<Entity> entities = new ArrayList<>();
        for (String user : new String[] {"alice", ConfigEntity.DEFAULT, null}) {
            for (String clientId : new String[] {"app", ConfigEntity.DEFAULT, null}) {
                if (user != null || clientId != null) {
                    entities.add(new Entity(user, clientId));
                }
            }
        }
        Collections.shuffle(entities, random);
        StringBuilder description = new StringBuilder();
        for (Entity entity : entities.subList(0, 1 + random.nextInt(entities.size()))) {
            double limit = LIMITS[random.nextInt(LIMITS.length)];
            description.append(entity.path().path()).append('=').append(limit).append(' ');
            ours.update(entity.path(), Map.of(key, Double.toString(limit)));
            apaches.updateQuota(
                    Option.apply(entity.user()),
                    Option.apply(entity.clientId()),
                    Option.apply(entity.clientId()),
                    Option.apply(Quota.upperBound(limit)));
        }
        return description.toString();
    }

    private static boolean isGranted(ControllerMutationQuota quota, int partitions) {
        try {
            quota.record(partitions);
            return true;
        } catch (ThrottlingQuotaExceededException e) {
            return false;
        }
    }

    private static Session session(String user) {
        return new Session(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user), InetAddress.getLoopbackAddress());
    }

    private static String pick(Random random, List<String> names) {
        return names.get(random.nextInt(names.size()));
    }
}
