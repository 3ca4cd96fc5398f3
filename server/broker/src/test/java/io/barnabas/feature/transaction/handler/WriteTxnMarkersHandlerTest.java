package io.barnabas.feature.transaction.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.WriteTxnMarkersRequestData;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.barnabas.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.barnabas.common.message.WriteTxnMarkersResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.FakeContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteTxnMarkersHandlerTest {
    private static final int TIMEOUT_MS = 1_000;

    private final CoordinatorFixture fixture = new CoordinatorFixture();

    @Test
    void shouldNotAcknowledgeAMarkerThatAFollowerLacks() {
        // Given
        fixture.lead("orders", 0);
        fixture.lead("bills", 0, 1);

        // When
        FakeContext request = send(context(), "orders", "bills");

        // Then
        assertNull(request.response());
        fixture.links.loop.advance(TIMEOUT_MS);
        assertEquals(List.of(Errors.NONE, Errors.REQUEST_TIMED_OUT), errors(request));
    }

    @Test
    void shouldReportAPartitionOfOtherBrokersAsUnknown() {
        assertEquals(List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION), errors(send(context(), "orders")));
    }

    @Test
    void shouldTakeMarkersOnlyFromBrokersAndAdministrators() {
        // Given
        fixture.lead("orders", 0);

        // When
        FakeContext broker = send(context().denied(AclOperation.ALTER), "orders");
        FakeContext administrator = send(context().denied(AclOperation.CLUSTER_ACTION), "orders");
        FakeContext client = send(context().denied(AclOperation.ALTER).denied(AclOperation.CLUSTER_ACTION), "orders");

        // Then
        assertEquals(List.of(Errors.NONE), errors(broker));
        assertEquals(List.of(Errors.NONE), errors(administrator));
        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, client.failure());
        assertEquals(2, fixture.replicas.partition("orders", 0).log().logEndOffset());
    }

    private static FakeContext context() {
        return new FakeContext(ApiKeys.WRITE_TXN_MARKERS, 1);
    }

    /** Sends the marker of another producer to each topic. */
    private FakeContext send(FakeContext context, String... topics) {
        WriteTxnMarkersRequestData request = new WriteTxnMarkersRequestData();
        for (int i = 0; i < topics.length; i++) {
            var topic = new WritableTxnMarkerTopic().setName(topics[i]).setPartitionIndexes(List.of(0));
            request.markers().add(new WritableTxnMarker().setProducerId(i).setTopics(List.of(topic)));
        }
        return context.handledBy(new WriteTxnMarkersHandler(fixture.replicas, TIMEOUT_MS), request);
    }

    private static List<Errors> errors(FakeContext request) {
        WriteTxnMarkersResponseData response = request.response();
        return response.markers().stream()
                .map(marker -> Errors.forCode(
                        marker.topics().get(0).partitions().get(0).errorCode()))
                .toList();
    }
}
