package io.barnabas.feature.encryption;

import io.barnabas.coordination.EncryptionRules;
import io.barnabas.feature.Feature;
import io.barnabas.feature.StorageContext;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.MasterKeyConfig;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.ConfigCheck;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Encryption at rest. It is created before the logs load, because a log needs its keys then. */
public final class EncryptionFeature implements Feature {
    private final StorageContext context;
    private final EncryptionReconciler encryption;
    private final Executor masterKeyThread;

    public EncryptionFeature(StorageContext context) {
        this.context = context;
        this.encryption = new EncryptionReconciler(context.keys(), context.rewrites(), context.metrics());
        this.masterKeyThread = context.executors().slowWork().apply("master-key");
    }

    @Override
    public String stateName() {
        return "the cluster's master key";
    }

    @Override
    public CompletableFuture<Void> beforeLogsLoad() {
        return encryption.load(context.coordination().encryptionRules());
    }

    @Override
    public void onLogsLoaded() {
        encryption.start();
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return EncryptionHandlers.of(encryption, masterKeyThread);
    }

    /** Checks the master keys now, and returns whether a restart could make encrypted records unreadable. It does not block. */
    public CompletableFuture<Boolean> keyCheckFails() {
        return context.keys().hasMasterKey()
                ? CompletableFuture.supplyAsync(encryption::keyCheckFailsNow, masterKeyThread)
                : CompletableFuture.completedFuture(false);
    }

    @Override
    public List<ConfigCheck> configChecks() {
        return List.of(new EncryptionCheck(context.coordination().encryptionRules()));
    }

    @Override
    public List<String> offered(KafkaConfig config) {
        return MasterKeyConfig.of(config).encrypts() ? List.of(EncryptionRules.FEATURE) : List.of();
    }

    /** Reads the master keys again. A rotation reaches only registered brokers, so this one has missed any during its load. */
    @Override
    public CompletableFuture<Void> onRegistered() {
        return beforeLogsLoad();
    }

    @Override
    public void start(ApiServices services) {
        encryption.follow(services.metadataCache()::image);
        // A cluster without master keys is spared these reads.
        if (MasterKeyConfig.of(services.config()).encrypts()) {
            new ExposedReplicas(context.coordination().encryptionRules(), services.metadataCache())
                    .start(services.configStore(), context.executors().scheduler(), context.metrics());
        }
    }
}
