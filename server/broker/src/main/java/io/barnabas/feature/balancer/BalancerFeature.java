package io.barnabas.feature.balancer;

import io.barnabas.balancer.Demotions;
import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;

/** The balancer, which moves replicas and leaders between brokers. */
public final class BalancerFeature implements Feature {
    private final Balancer balancer;

    public BalancerFeature(FeatureContext context) {
        balancer = new Balancer(
                context.brokerId(),
                context.config(),
                context.metadataCache(),
                context.brokerClient("balancer"),
                context.coordination(),
                context.executors().balancer(),
                context.time(),
                context.metrics());
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return BalancerHandlers.of(balancer);
    }

    @Override
    public List<String> offered(KafkaConfig config) {
        return List.of(Demotions.FEATURE);
    }

    @Override
    public void start(ApiServices services) {
        balancer.start();
    }

    @Override
    public void stop() {
        balancer.close();
    }
}
