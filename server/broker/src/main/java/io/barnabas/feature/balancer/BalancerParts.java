package io.barnabas.feature.balancer;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.ConfigStore;
import io.barnabas.coordination.EncryptionRules;
import io.barnabas.server.config.KafkaConfig;

/**
 * The services that a broker gives the balancer, whether it is elected or not.
 *
 * @param config the broker's settings, which include those of the balancer
 */
record BalancerParts(
        int brokerId,
        KafkaConfig config,
        Loop loop,
        ClusterCalls calls,
        Restarts restarts,
        ConfigStore configs,
        EncryptionRules encryption,
        BalancerMetrics metrics) {}
