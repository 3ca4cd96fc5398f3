package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.levels.FeatureLevels;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApiServicesTest {
    private static final BrokerConfigs UNVERIFIED = BrokerConfigs.of(KafkaConfig.of(
            Map.of("zookeeper.connect", "zk:2181", "transaction.partition.verification.enable", "false")));

    private static boolean verifies(FeatureLevels levels) {
        return new ApiServices(null, null, null, null, null, null, null, null, () -> UNVERIFIED, null, () -> levels)
                .verifiesTransactions();
    }

    @Test
    void shouldVerifyTransactionsWhileAProducerCanLeaveVersion2() {
        assertFalse(verifies(FeatureLevels.NONE));
        assertTrue(verifies(FeatureLevels.decode(Map.of("transaction.version", "0", "transactions.epoch", "5"))));
    }
}
