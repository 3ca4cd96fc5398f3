package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.Authorizer.Audit;
import java.io.UncheckedIOException;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only brokers may send requests that describe a large cluster. */
class BrokerRequestLimitsTest {
    private static final short VERSION = 1;

    /** Only alice has permissions. She logs in on the first listener, and clients of the second one are anonymous. */
    private static final class OnlyAlice implements Authorizer {
        @Override
        public boolean authorize(
                AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
            return request.principal().name().equals("alice") && operation == AclOperation.CLUSTER_ACTION;
        }

        @Override
        public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
            return false;
        }
    }

    private static boolean isRead(TestClient client, int topics, int nameLength) {
        var topic = new StopReplicaRequestData.StopReplicaTopicV1().setName("t".repeat(nameLength));
        StopReplicaRequestData request = new StopReplicaRequestData().setTopics(Collections.nCopies(topics, topic));
        client.trySend(TestClient.frame(ApiKeys.STOP_REPLICA, VERSION, 1, request));
        try {
            client.receive();
            return true;
        } catch (UncheckedIOException closed) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"100001, 1", "300, 30000"})
    void shouldReadLargeRequestsOnlyWithClusterAction(int topics, int nameLength) {
        // Given
        try (TestSocketServer server = new TestSocketServer.Builder()
                        .security(TestSecurity.listener(SecurityProtocol.SASL_PLAINTEXT))
                        .authorizer(new OnlyAlice())
                        .with(
                                ApiKeys.STOP_REPLICA,
                                false,
                                (context, request) -> context.respond(new StopReplicaResponseData()))
                        .start();
                TestClient alice = TestSecurity.connect(SecurityProtocol.SASL_PLAINTEXT, server.connect());
                TestClient anonymous = server.connectAsBroker()) {
            // When, then
            assertTrue(isRead(alice, topics, nameLength));
            assertTrue(isRead(anonymous, 1, 1));
            assertFalse(isRead(anonymous, topics, nameLength));
        }
    }
}
