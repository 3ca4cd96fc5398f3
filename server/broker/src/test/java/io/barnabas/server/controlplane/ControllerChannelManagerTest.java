package io.barnabas.server.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataResponseData;
import io.barnabas.common.metrics.Gauge;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.metrics.Timer;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.link.LinkException.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ControllerChannelManagerTest {
    private static final short V8 = 8;

    private final FakeLinks links = new FakeLinks();
    private final Metrics metrics = new Metrics();
    private final ControllerChannelManager channel =
            new ControllerChannelManager(1, "INTERNAL", 30_000, null, links, Time.SYSTEM, metrics);
    private final List<ApiMessage> responses = new ArrayList<>();

    private static BrokerRegistration broker(int id, long epoch) {
        return new BrokerRegistration(
                id,
                List.of(
                        new EndPoint("CLIENTS", SecurityProtocol.PLAINTEXT, "c", 1),
                        new EndPoint("INTERNAL", SecurityProtocol.PLAINTEXT, "host" + id, 9_000 + id)),
                Optional.empty(),
                -1,
                0,
                epoch);
    }

    private UpdateMetadataRequestData send(int id, int number) {
        UpdateMetadataRequestData request = new UpdateMetadataRequestData().setControllerEpoch(number);
        channel.send(id, request, V8, responses::add);
        links.loop.run();
        return request;
    }

    private final AtomicInteger overflows = new AtomicInteger();

    @Test
    void shouldSendOneAtATimeInOrderOverTheBrokersListener() {
        channel.addBroker(broker(2, 10), overflows::incrementAndGet);
        ApiMessage first = send(2, 1);
        ApiMessage second = send(2, 2);
        FakeLinks.Link link = links.last();
        assertEquals("host2:9002", link.endPoint.address());
        assertEquals(1, link.sent.size(), "the second waits for the answer to the first");

        UpdateMetadataResponseData response = new UpdateMetadataResponseData();
        FakeLinks.Sent sent = link.sent.poll();
        assertSame(first, sent.request());
        assertEquals(V8, sent.version());
        sent.respond(response);
        assertEquals(List.of(response), responses);
        assertSame(second, link.sent.poll().request());
    }

    @Test
    void shouldSendAgainUntilThereIsAnAnswer() {
        channel.addBroker(broker(2, 10), overflows::incrementAndGet);
        ApiMessage first = send(2, 1);
        send(2, 2);
        FakeLinks.Link link = links.last();
        for (Cause why : List.of(Cause.REFUSED, Cause.DISCONNECTED, Cause.TIMED_OUT, Cause.MALFORMED)) {
            FakeLinks.Sent sent = link.sent.poll();
            assertSame(first, sent.request());
            sent.fail(why);
            assertTrue(link.sent.isEmpty(), "not at once");
            links.loop.advance(100);
        }
        // Whatever error it is: it is the broker's answer.
        link.sent.poll().respond(new UpdateMetadataResponseData().setErrorCode((short) 77));
        assertEquals(1, responses.size());
        assertEquals(1, link.sent.size());
    }

    @Test
    void shouldForgetWhatWasForABrokerThatIsGone() {
        channel.addBroker(broker(2, 10), overflows::incrementAndGet);
        send(2, 1);
        send(2, 2);
        FakeLinks.Link link = links.last();
        channel.removeBroker(2);
        assertTrue(link.closed);
        link.sent.poll().respond(new UpdateMetadataResponseData());
        links.loop.advance(1_000);
        assertTrue(link.sent.isEmpty());
        assertTrue(responses.isEmpty(), "whoever sent is not told any more");

        send(2, 3);
        assertTrue(link.sent.isEmpty(), "a broker that is not there gets nothing");
    }

    @Test
    void shouldBeginAnewWithANewRegistration() {
        channel.addBroker(broker(2, 10), overflows::incrementAndGet);
        send(2, 1);
        FakeLinks.Link former = links.last();
        channel.addBroker(broker(2, 11), overflows::incrementAndGet);
        assertTrue(former.closed);
        ApiMessage order = send(2, 2);
        assertEquals(2, links.opened.size());
        assertSame(order, links.last().sent.poll().request());
    }

    @Test
    void shouldKeepAllOrdersForASlowBrokerUpToTheLimit() {
        // Given
        channel.addBroker(broker(2, 10), overflows::incrementAndGet);

        // When
        for (int i = 0; i < ControllerBrokerQueue.MAX_QUEUED; i++) {
            channel.send(2, new UpdateMetadataRequestData(), V8, responses::add);
        }
        links.loop.run();

        // Then
        assertEquals(0, overflows.get());
        assertEquals(ControllerBrokerQueue.MAX_QUEUED, ((Number) value(metric("TotalQueueSize"))).intValue());
    }

    @Test
    void shouldNotPileUpOrdersForABrokerThatNeverAnswers() {
        channel.addBroker(broker(2, 10), overflows::incrementAndGet);
        for (int i = 0; i <= ControllerBrokerQueue.MAX_QUEUED; i++) {
            channel.send(2, new UpdateMetadataRequestData(), V8, responses::add);
        }
        links.loop.run();
        assertTrue(links.last().closed, "its memory of the cluster is of no use any more");
        assertEquals(1, overflows.get());

        channel.addBroker(broker(2, 11), overflows::incrementAndGet);
        ApiMessage order = send(2, 1);
        assertSame(order, links.last().sent.poll().request(), "until it registers anew");
    }

    private static MetricName metric(String name) {
        return MetricName.of("kafka.controller", "ControllerChannelManager", name);
    }

    private Object value(MetricName gauge) {
        return ((Gauge) metrics.get(gauge)).value();
    }

    @Test
    void shouldPublishHowManyRequestsABrokerHasNotAnswered() {
        // Given
        MetricName queueSize = metric("QueueSize").with("broker-id", "2");
        MetricName queueTimes = metric("RequestRateAndQueueTimeMs").with("broker-id", "2");
        channel.addBroker(broker(2, 10), overflows::incrementAndGet);
        channel.addBroker(broker(3, 11), overflows::incrementAndGet);
        FakeLinks.Link link = links.opened.get(0);

        // When / Then
        send(2, 1);
        send(2, 2);
        send(3, 1);
        assertEquals(2, value(queueSize));
        assertEquals(3, value(metric("TotalQueueSize")));
        assertEquals(1, ((Timer) metrics.get(queueTimes)).calls().count(), "the second waits");
        link.sent.poll().respond(new UpdateMetadataResponseData());
        assertEquals(1, value(queueSize));
        assertEquals(2, ((Timer) metrics.get(queueTimes)).calls().count());
        channel.removeBroker(2);
        assertNull(metrics.get(queueSize));
        assertNull(metrics.get(queueTimes));
    }

    @Test
    void shouldNotOpenALinkToABrokerWithoutTheListener() {
        channel.addBroker(
                new BrokerRegistration(
                        3,
                        List.of(new EndPoint("CLIENTS", SecurityProtocol.PLAINTEXT, "c", 1)),
                        Optional.empty(),
                        -1,
                        0,
                        5),
                overflows::incrementAndGet);
        send(3, 1);
        assertTrue(links.opened.isEmpty());
    }
}
