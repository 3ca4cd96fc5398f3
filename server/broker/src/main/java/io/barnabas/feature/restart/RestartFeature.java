package io.barnabas.feature.restart;

import io.barnabas.feature.Feature;
import io.barnabas.feature.FeatureContext;
import io.barnabas.feature.restart.RestartHandlers.KeyChecks;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.manager.LogManager;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Safe restarts. The feature does nothing between requests. */
public final class RestartFeature implements Feature {
    private static final int PROBE_TIMEOUT_MS = 2_000;
    /** Longer than the timeout of a key file's read, and short enough for the 20 s that a rolling restart waits for a check. */
    private static final int KEY_CHECK_TIMEOUT_MS = 10_000;

    private final FeatureContext context;
    private final LogManager logs;
    private final BrokerClient brokers;
    private final KeyChecks keys;

    /** @param keyCheckFails checks this broker's master keys */
    public RestartFeature(FeatureContext context, LogManager logs, Supplier<CompletableFuture<Boolean>> keyCheckFails) {
        this.context = context;
        this.logs = logs;
        this.brokers = new BrokerClient(context.links(), context.endPoints(), "restart-check", PROBE_TIMEOUT_MS);
        this.keys = new KeyChecks(
                keyCheckFails,
                new BrokerClient(context.links(), context.endPoints(), "restart-key-check", KEY_CHECK_TIMEOUT_MS));
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return new RestartHandlers(
                        context, brokers, keys, context.executors().slowWork().apply("restart-check"), this::problem)
                .all();
    }

    /** Says why no partition should rely on this broker. Its replicas can still be in the ISR then, the idle ones for long. */
    private Optional<String> problem() {
        List<LogDir> dirs =
                logs.logDirs().stream().filter(dir -> !dir.isOffline()).toList();
        if (context.replicaManager().isHandingOver()) {
            return Optional.of("is shutting down");
        } else if (dirs.stream().anyMatch(dir -> dir.watch().state().isStalled())) {
            return Optional.of("has a disk that does not respond");
        } else if (dirs.stream().anyMatch(dir -> dir.space().isFull())) {
            return Optional.of("has a full disk");
        }
        return context.brokenLinks().stream().findFirst().map(link -> "cannot connect to broker " + link.brokerId());
    }

    @Override
    public void stop() {
        brokers.close();
        keys.brokers().close();
    }
}
