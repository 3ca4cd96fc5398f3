package io.barnabas.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.ManualTime;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.history.BrokerTraffic.Rates;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class BrokerTrafficTest {
    private static final long DAY_S = 86_400;

    private final ManualTime time = new ManualTime();
    private BrokerResponses<DescribeClientsResponseData> responses = new BrokerResponses<>();
    private final BrokerTraffic traffic = new BrokerTraffic(() -> responses, time);

    /** Consumers read everything twice. */
    private void respond(int broker, long uptimeS, long producedBytes) {
        var response = new DescribeClientsResponseData()
                .setUptimeMs(uptimeS * 1_000)
                .setProducedBytes(producedBytes)
                .setConsumedBytes(2 * producedBytes);
        responses.add(broker, response, null);
    }

    private Rates afterAMinute() {
        time.pass(1, TimeUnit.MINUTES);
        Rates rates = traffic.update();
        responses = new BrokerResponses<>();
        return rates;
    }

    @Test
    void shouldCountOnlyTheBytesSinceTheLastReading() {
        respond(1, DAY_S, 1_000_000);
        assertEquals(Map.of(), afterAMinute().produced());
        respond(1, DAY_S + 60, 1_000_600);
        assertEquals(new Rates(Map.of("Broker 1", 10.0), Map.of("Broker 1", 20.0), Map.of()), afterAMinute());
    }

    @Test
    void shouldCountFromZeroForBrokersThatHaveStarted() {
        // Given
        respond(1, DAY_S, 1_000_000);
        respond(2, 5, 60);
        afterAMinute();

        // When: broker 2 has a higher uptime and more bytes than before its restart, and broker 3 is new.
        respond(1, 30, 600);
        respond(2, 30, 1_200);
        respond(3, 30, 1_800);

        // Then
        assertEquals(
                Map.of("Broker 1", 10.0, "Broker 2", 20.0, "Broker 3", 30.0),
                afterAMinute().produced());
    }

    @Test
    void shouldShowNoPeakWhenABrokerRespondsAgain() {
        // Given
        respond(1, DAY_S, 0);
        afterAMinute();
        responses.add(1, null, new TimeoutException());
        assertEquals(new Rates(Map.of(), Map.of(), Map.of(1, BrokerTraffic.NO_RESPONSE)), afterAMinute());

        // When: broker 2 has run for long, but responds for the first time.
        respond(1, DAY_S + 120, 1_200);
        respond(2, DAY_S, 1_000_000);
        Rates rates = afterAMinute();

        // Then
        assertEquals(Map.of("Broker 1", 10.0), rates.produced());
        assertEquals(Map.of(2, BrokerTraffic.NO_RESPONSE), rates.missing());
    }

    @Test
    void shouldNameBrokersThatDoNotTell() {
        responses.unsupported().add(1);
        responses.add(2, new DescribeClientsResponseData(), null);
        responses.add(
                3, new DescribeClientsResponseData().setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code()), null);
        assertEquals(
                Map.of(1, BrokerTraffic.UNSUPPORTED, 2, BrokerTraffic.UNSUPPORTED, 3, BrokerTraffic.REFUSED),
                afterAMinute().missing());
    }
}
