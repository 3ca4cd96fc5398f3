package io.barnabas.server.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerCallersTest {
    private BrokerCallers callers = new BrokerCallers(List.of("PLAINTEXT"));

    @Test
    void shouldNotLetUnauthorizedClientsDisplaceABroker() {
        claim(client("broker"));

        for (int i = 0; i < BrokerCallers.MAX_CALLERS; i++) {
            claim(client("mallory" + i).denied(AclOperation.CLUSTER_ACTION));
        }

        assertEquals(List.of("broker"), names());
    }

    @Test
    void shouldIgnoreListenersThatBrokersDoNotUse() {
        callers = new BrokerCallers(List.of("INTERNAL"));

        claim(client("mallory"));

        assertEquals(List.of(), names());
    }

    private static FakeContext client(String name) {
        return new FakeContext(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 4)
                .from(new KafkaPrincipal("User", name), SecurityProtocol.PLAINTEXT);
    }

    private void claim(FakeContext client) {
        callers.onEnd(new FakeRequest(client, new OffsetForLeaderEpochRequestData().setReplicaId(2), null, 0, 0));
    }

    private List<String> names() {
        return callers.callers().stream()
                .map(caller -> caller.principal().name())
                .toList();
    }
}
