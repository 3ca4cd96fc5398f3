package io.barnabas.feature.restart;

import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.link.BrokerClient;
import java.util.List;

/** Safe restarts. The feature does nothing between requests. */
public final class RestartFeature implements Feature {
    private static final int PROBE_TIMEOUT_MS = 2_000;

    private final FeatureContext context;
    private final BrokerClient brokers;

    public RestartFeature(FeatureContext context) {
        this.context = context;
        this.brokers = new BrokerClient(context.links(), context.endPoints(), "restart-check", PROBE_TIMEOUT_MS);
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return new RestartHandlers(context, brokers, services.slowWork().apply("restart-check")).all();
    }

    @Override
    public void stop() {
        brokers.close();
    }
}
