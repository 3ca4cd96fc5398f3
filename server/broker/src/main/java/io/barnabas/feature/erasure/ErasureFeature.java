package io.barnabas.feature.erasure;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.feature.Feature;
import io.barnabas.feature.StorageContext;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Erasure of records by their keys. It is created before the logs load, because a replica that was away must not serve before it has erased. */
public final class ErasureFeature implements Feature {
    private final StorageContext context;
    private final ErasureRunner erasures;

    public ErasureFeature(StorageContext context) {
        this.context = context;
        this.erasures = new ErasureRunner(
                context.brokerId(),
                context.coordination().erasureStore(),
                context.rewrites(),
                context.executors().scheduler(),
                context.metrics());
    }

    @Override
    public String stateName() {
        return "the open erasures";
    }

    @Override
    public CompletableFuture<Void> beforeLogsLoad() {
        return erasures.load();
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return ErasureHandlers.of(
                new ErasureRequests(erasures, context.rewrites(), tieringCheck()),
                services.metadataCache(),
                context.executors().slowWork().apply("erasure"),
                new Loop(context.executors().scheduler(), context.rewrites().time()));
    }

    @Override
    public List<ConfigCheck> configChecks() {
        return List.of(tieringCheck());
    }

    private TieringCheck tieringCheck() {
        return new TieringCheck(erasures.store(), context.coordination().configStore());
    }

    /** Reads the erasures again. Erasures did not wait for this broker until now. Its first roles must know those that have finished. */
    @Override
    public CompletableFuture<Void> onRegistered() {
        return erasures.load();
    }

    @Override
    public void start(ApiServices services) {
        erasures.start(services.metadataCache(), services.brokerClients().apply("erasure"), context.coordination());
    }

    @Override
    public void stop() {
        erasures.close();
    }
}
