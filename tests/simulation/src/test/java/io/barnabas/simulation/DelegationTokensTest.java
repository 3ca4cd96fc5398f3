package io.barnabas.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.feature.token.SignedToken;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.simulation.broker.Hooks;
import io.barnabas.simulation.broker.SimBroker;
import io.barnabas.simulation.store.SimZooKeeper;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Delegation tokens on several brokers in virtual time. The clocks of the brokers differ by some seconds. */
class DelegationTokensTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");
    private static final long LIMIT_MS = 30_000;

    private final SimulatedCluster cluster = new SimulatedCluster(
            1,
            3,
            Map.of(
                    "delegation.token.secret.key", "key",
                    "delegation.token.expiry.time.ms", "60000",
                    "delegation.token.expiry.check.interval.ms", "5000"),
            Hooks.NONE);
    private final List<SimBroker> brokers = cluster.brokers();

    private void start() {
        brokers.forEach(SimBroker::start);
        assertTrue(cluster.runUntil(() -> brokers.stream().allMatch(SimBroker::isServing), LIMIT_MS));
    }

    private SignedToken createOn(SimBroker broker) {
        CompletableFuture<SignedToken> created =
                broker.broker().delegationTokens().create(ALICE, ALICE, List.of(), -1);
        assertTrue(cluster.runUntil(created::isDone, LIMIT_MS));
        return created.join();
    }

    private static boolean accepts(SimBroker broker, SignedToken token) {
        return broker.broker().delegationTokens().find(token.token().id(), ScramMechanism.SCRAM_SHA_256) != null;
    }

    @Test
    void shouldDeleteATokenEverywhereAlsoWhereTheSessionWasLost() {
        // Given
        start();
        SignedToken token = createOn(brokers.get(0));
        assertTrue(cluster.runUntil(() -> brokers.stream().allMatch(broker -> accepts(broker, token)), 1_000));

        // When
        cluster.network().cut(2, SimZooKeeper.NODE);
        cluster.network().cut(SimZooKeeper.NODE, 2);
        cluster.run(20_000);
        CompletableFuture<Long> deleted =
                brokers.get(1).broker().delegationTokens().expire(ALICE, token.hmac(), -1);
        assertTrue(cluster.runUntil(deleted::isDone, LIMIT_MS));
        assertTrue(cluster.runUntil(() -> !accepts(brokers.get(0), token), 1_000));
        assertTrue(accepts(brokers.get(2), token));
        cluster.network().heal(2, SimZooKeeper.NODE);
        cluster.network().heal(SimZooKeeper.NODE, 2);

        // Then
        assertTrue(cluster.runUntil(() -> !accepts(brokers.get(2), token), LIMIT_MS));
    }

    @Test
    void shouldDeleteExpiredTokensFromZooKeeper() {
        // Given
        start();
        SignedToken token = createOn(brokers.get(0));
        String path = "/delegation_token/tokens/" + token.token().id();

        // When
        cluster.run(50_000);
        assertTrue(brokers.stream().allMatch(broker -> accepts(broker, token)));
        cluster.run(20_000);

        // Then
        assertFalse(brokers.stream().anyMatch(broker -> accepts(broker, token)));
        assertFalse(cluster.zooKeeper().server().dump().containsKey(path));
    }
}
