package io.barnabas.coordination.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.coordination.LinkFailure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what broker 1 says about its links. */
class LinkMonitorTest {
    private final WatchedCluster cluster = new WatchedCluster();

    LinkMonitorTest() {
        List.of(1, 2, 3).forEach(cluster::start);
        cluster.pass(1_000);
    }

    private List<String> unreachableAfter(long ms) {
        cluster.pass(ms);
        return cluster.broker(1).detector.silentLinks().stream()
                .map(LinkFailure::address)
                .toList();
    }

    @Test
    void shouldNameALinkFromTheEndOfItsKeepalivesUntilTheRepair() {
        cluster.cut(1, 2);
        assertEquals(List.of("inside:2"), unreachableAfter(1_000));

        cluster.heal(1, 2);
        assertEquals(List.of(), unreachableAfter(5_000));
    }

    @Test
    void shouldNotNameALinkThatIsDownBriefly() {
        cluster.from(1, 2, Finding.UNREACHABLE);
        cluster.closeHeld(2);

        assertEquals(List.of(), unreachableAfter(6_000));
        assertEquals(List.of("inside:2"), unreachableAfter(1_000));
    }

    @Test
    void shouldNotUseTheStore() {
        long requests = cluster.storeRequests();

        cluster.cut(1, 2);
        cluster.pass(60_000);

        assertEquals(requests, cluster.storeRequests());
    }

    @Test
    void shouldNameTheLinkToABrokerWithoutADetector() {
        cluster.startApaches(4);

        cluster.cut(1, 4);

        assertEquals(List.of("inside:4"), unreachableAfter(1_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldBeginAgainWithANewRegistration(int broker) {
        cluster.cut(1, 2);
        cluster.pass(7_000);

        cluster.reregister(broker);

        assertEquals(List.of(), unreachableAfter(1_500));
        assertEquals(List.of("inside:2"), unreachableAfter(7_000));
    }
}
