package io.barnabas.feature.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.DescribeClientsRequestData;
import io.barnabas.common.message.DescribeClientsResponseData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.feature.FeatureContext;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.metadata.MetadataCache;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientsFeatureTest {
    private final KafkaConfig config = KafkaConfig.of(Map.of("zookeeper.connect", "host:2181"));
    private final ClientsFeature feature = new ClientsFeature(new FeatureContext(
            1, () -> config, new MetadataCache(), null, null, null, null, null, Time.SYSTEM, null, new Metrics()));

    @Test
    void shouldTellOnlyTheTotalsToABrokerWithoutDescribe() {
        DescribeClientsResponseData totals = describe(true, client()).response();

        assertEquals(0, totals.producedBytes());
        assertEquals(
                Errors.CLUSTER_AUTHORIZATION_FAILED, describe(false, client()).failure());
        assertEquals(
                Errors.CLUSTER_AUTHORIZATION_FAILED,
                describe(true, client().denied(AclOperation.CLUSTER_ACTION)).failure());
    }

    private static FakeContext client() {
        return new FakeContext(ApiKeys.DESCRIBE_CLIENTS, 0).denied(AclOperation.DESCRIBE);
    }

    private FakeContext describe(boolean onlyTotals, FakeContext client) {
        return client.handledBy(
                feature.handlers(null).get(0), new DescribeClientsRequestData().setOnlyTotals(onlyTotals));
    }
}
