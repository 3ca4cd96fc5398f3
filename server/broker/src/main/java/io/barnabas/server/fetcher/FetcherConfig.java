package io.barnabas.server.fetcher;

import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.ReplicationConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The settings of followers.
 *
 * @param brokerId this broker
 * @param versions the API versions that it uses
 * @param replication sizes and times
 * @param holdsTombstones the present value of barnabas.log.cleaner.hold.enable
 */
public record FetcherConfig(
        int brokerId, FetcherVersions versions, ReplicationConfig replication, BooleanSupplier holdsTombstones) {
    public static FetcherConfig of(int brokerId, Supplier<KafkaConfig> current) {
        KafkaConfig config = current.get();
        InterBrokerProtocol protocol =
                InterBrokerProtocol.parse(config.interBrokerProtocolVersion().toString());
        BooleanSupplier holds = () -> current.get().get(BarnabasConfigs.LOG_CLEANER_HOLD_ENABLE);
        return new FetcherConfig(brokerId, FetcherVersions.of(protocol), config.replication(), holds);
    }
}
