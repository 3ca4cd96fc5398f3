package io.barnabas.feature.group.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.TestBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupHandlerTest {
    @Test
    void shouldLetMembersBeWhileTheirGroupIsLoaded() {
        Errors loading = Errors.COORDINATOR_LOAD_IN_PROGRESS;
        assertEquals(Errors.NONE, GroupHandler.errorFor(ApiKeys.HEARTBEAT, loading));
        assertEquals(Errors.REBALANCE_IN_PROGRESS, GroupHandler.errorFor(ApiKeys.SYNC_GROUP, loading));
        assertEquals(loading, GroupHandler.errorFor(ApiKeys.JOIN_GROUP, loading));
        assertEquals(loading, GroupHandler.errorFor(ApiKeys.LEAVE_GROUP, loading));
    }

    @Test
    void shouldSendMembersElsewhereWhenTheirGroupIsElsewhere() {
        assertEquals(Errors.NOT_COORDINATOR, GroupHandler.errorFor(ApiKeys.HEARTBEAT, Errors.NOT_COORDINATOR));
        assertEquals(Errors.NOT_COORDINATOR, GroupHandler.errorFor(ApiKeys.SYNC_GROUP, Errors.NOT_COORDINATOR));
    }

    @Test
    void shouldTakeSubscriptionsAndAssignmentsOfAnySize(@TempDir Path logDir) throws Exception {
        try (TestBroker broker = new TestBroker(logDir, Map.of())) {
            for (ApiKeys api : List.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP)) {
                assertEquals(Integer.MAX_VALUE, broker.handlers.forId(api.id).maxRequestBytes(), api.name());
            }
        }
    }
}
