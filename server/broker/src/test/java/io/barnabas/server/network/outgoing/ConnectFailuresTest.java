package io.barnabas.server.network.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.LinkFailure;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.controlplane.FakeLinks;
import io.barnabas.server.link.LinkException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectFailuresTest {
    private static final EndPoint PEER = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host3", 9092);

    private final FakeLinks links = new FakeLinks();
    private final ManualTime time = new ManualTime();
    private boolean isRegistered = true;
    private final ConnectFailures failures = new ConnectFailures(links, (id, at) -> isRegistered, time);

    @BeforeEach
    void failForTenSeconds() {
        failures.onFailure(3, PEER, "first", links.loop);
        time.pass(10, TimeUnit.SECONDS);
        failures.onFailure(3, PEER, "last", links.loop);
    }

    @Test
    void shouldRetryByItselfUntilALinkConnects() {
        // Given
        links.loop.advance(2_000);
        links.last().sent.remove().fail(LinkException.Cause.REFUSED);
        links.loop.advance(2_000);
        assertEquals(
                List.of(new LinkFailure(3, "host3:9092", time.milliseconds() - 10_000, "last")), failures.lasting());

        // When
        failures.onConnected(3, PEER);
        links.last().sent.remove().respond(new ApiVersionsResponseData());
        links.loop.advance(60_000);

        // Then
        assertEquals(List.of(), failures.lasting());
        assertEquals(
                List.of(true, true),
                links.opened.stream().map(link -> link.closed).toList());
    }

    @Test
    void shouldForgetABrokerThatHasLeft() {
        // When
        isRegistered = false;
        links.loop.advance(2_000);

        // Then
        assertEquals(List.of(), failures.lasting());
        assertTrue(links.opened.isEmpty());
    }
}
