package io.barnabas.server.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.message.DeleteGroupsRequestData;
import io.barnabas.common.message.DeleteGroupsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.controlplane.FakeLinks;
import io.barnabas.server.link.BatchingSender.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class BatchingSenderTest {
    private static final int BROKER = 1;
    private static final Map<ApiKeys, Short> VERSION_2 = Map.of(ApiKeys.DELETE_GROUPS, (short) 2);

    private final FakeLinks links = new FakeLinks();
    private final List<String> outcomes = new ArrayList<>();
    private EndPoint endPoint = new EndPoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "host", 9092);
    private final BrokerClient client = new BrokerClient(links, id -> endPoint, "test", 1_000);
    private BatchingSender<Character, String> sender;
    private Runnable afterFailure = () -> {};

    /** Sends one lane in each request. */
    private final class Batcher implements BatchingSender.Batcher<Character, String> {
        @Override
        public List<String> take(Map<Character, Queue<String>> lanes) {
            return List.copyOf(lanes.remove(lanes.keySet().iterator().next()));
        }

        @Override
        public ApiMessage request(List<String> batch) {
            return new DeleteGroupsRequestData().setGroupsNames(batch);
        }

        @Override
        public short version(List<String> batch) {
            return 2;
        }

        @Override
        public void onResponse(int brokerId, List<String> batch, ApiMessage response) {
            outcomes.add(batch + " done");
        }

        @Override
        public void onFailure(int brokerId, List<String> items, Errors error, String reason) {
            outcomes.add(items + " " + error);
            afterFailure.run();
        }
    }

    /** The first letter of an item is its lane. */
    private void start(Settings settings, String... items) {
        sender = new BatchingSender<>(client, settings, new Batcher());
        for (String item : items) {
            assertTrue(add(item));
        }
        links.loop.run();
    }

    private boolean add(String item) {
        return sender.add(BROKER, item.charAt(0), item);
    }

    private List<String> inFlight() {
        links.loop.run();
        return links.last().sent.stream()
                .map(sent -> sent.request() instanceof ApiVersionsRequestData
                        ? "versions"
                        : String.join(" ", ((DeleteGroupsRequestData) sent.request()).groupsNames()))
                .toList();
    }

    private FakeLinks.Sent oldest() {
        return links.last().sent.remove();
    }

    private void respondWithVersion(int version) {
        ApiVersion api = new ApiVersion().setApiKey(ApiKeys.DELETE_GROUPS.id).setMaxVersion((short) version);
        oldest().respond(new ApiVersionsResponseData().setApiKeys(List.of(api)));
    }

    @Test
    void shouldLimitTheRequestsInFlightAndTheLanes() {
        start(new Settings(2, 2, Map.of(), false), "a1", "b1");
        assertTrue(add("c1") && add("d1") && add("c2"));
        assertFalse(add("e1"));
        assertEquals(List.of("a1", "b1"), inFlight());

        oldest().respond(new DeleteGroupsResponseData());

        assertEquals(List.of("b1", "c1 c2"), inFlight());
        assertEquals(List.of("[a1] done"), outcomes);
    }

    @Test
    void shouldGoOnWithTheWaitingItemsAfterAFailure() {
        start(new Settings(1, 9, Map.of(), false), "a1", "b1");

        oldest().fail(LinkException.Cause.TIMED_OUT);

        assertEquals(List.of("[a1] NETWORK_EXCEPTION"), outcomes);
        assertEquals(List.of("b1"), inFlight());
    }

    @Test
    void shouldFailFastOnlyTheItemsThatWaitedBeforeTheFailure() {
        start(new Settings(1, 9, Map.of(), true), "a1", "b1");
        afterFailure = () -> add("c" + outcomes.size());

        oldest().fail(LinkException.Cause.DISCONNECTED);

        assertEquals(List.of("[a1] NETWORK_EXCEPTION", "[b1] NETWORK_EXCEPTION"), outcomes);
        assertEquals(List.of("c1 c2"), inFlight());
    }

    @Test
    void shouldCheckTheVersionsAgainAfterAFailure() {
        start(new Settings(2, 9, VERSION_2, false), "a1", "b1", "c1");
        assertEquals(List.of("versions"), inFlight());
        respondWithVersion(2);
        assertEquals(List.of("a1", "b1"), inFlight());

        oldest().fail(LinkException.Cause.DISCONNECTED);
        oldest().fail(LinkException.Cause.DISCONNECTED);
        assertEquals(List.of("versions"), inFlight());
        respondWithVersion(1);

        assertEquals("[c1] UNSUPPORTED_VERSION", outcomes.get(2));
        assertEquals(List.of(), inFlight());
    }

    @Test
    void shouldFailTheWaitingItemsOfABrokerThatHasDied() {
        start(new Settings(1, 9, Map.of(), false), "a1", "b1");

        endPoint = null;
        client.closeOutdated();

        assertEquals(List.of("[b1] BROKER_NOT_AVAILABLE"), outcomes);
        assertTrue(links.last().closed);
        assertFalse(add("c1"));
    }
}
