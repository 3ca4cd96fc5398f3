package io.barnabas.server.handler.admin;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.UpdateFeaturesRequestData;
import io.barnabas.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import io.barnabas.common.message.UpdateFeaturesResponseData;
import io.barnabas.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.ClusterFeatures;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Handles UpdateFeatures 0 to 1 (KIP-584). Each update succeeds or fails by itself. */
public final class UpdateFeaturesHandler implements RequestHandler<UpdateFeaturesRequestData> {
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;
    private static final byte UNSAFE_DOWNGRADE = 3;

    private final BooleanSupplier isController;
    private final ClusterFeatures features;

    /** @param isController whether this broker is the controller now */
    public UpdateFeaturesHandler(BooleanSupplier isController, ClusterFeatures features) {
        this.features = features;
        this.isController = isController;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.UPDATE_FEATURES;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, UpdateFeaturesRequestData request) {
        if (!Permissions.authorizeCluster(context, AclOperation.ALTER)) {
            throw new ApiException(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        if (!isController.getAsBoolean()) {
            throw new ApiException(Errors.NOT_CONTROLLER);
        }
        List<CompletableFuture<UpdatableFeatureResult>> results = new ArrayList<>();
        Set<String> named = new HashSet<>();
        for (FeatureUpdateKey update : request.featureUpdates()) {
            String refusal = named.add(update.feature())
                    ? whyImpossible(update, upgradeType(update, context.apiVersion()))
                    : "The request names the feature twice.";
            results.add(apply(update, refusal, request.validateOnly()));
        }
        Futures.allSettled(results)
                .thenRun(() -> context.respond(
                        new UpdateFeaturesResponseData().setResults(forEach(results, CompletableFuture::join))));
    }

    private CompletableFuture<UpdatableFeatureResult> apply(
            FeatureUpdateKey update, String refusal, boolean validateOnly) {
        UpdatableFeatureResult result = new UpdatableFeatureResult().setFeature(update.feature());
        if (refusal != null) {
            return CompletableFuture.completedFuture(
                    result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(refusal));
        }
        return features.update(
                        ClusterFeature.named(update.feature()).orElseThrow(), update.maxVersionLevel(), validateOnly)
                .handle((nothing, thrown) -> {
                    if (thrown == null) {
                        return result.setErrorMessage(null);
                    }
                    Throwable cause = Futures.cause(thrown);
                    Errors error = cause instanceof ApiException known ? known.error() : Errors.FEATURE_UPDATE_FAILED;
                    return result.setErrorCode(error.code()).setErrorMessage(cause.getMessage());
                });
    }

    @Override
    public ApiMessage errorResponse(UpdateFeaturesRequestData request, short version, Errors error, String message) {
        return new UpdateFeaturesResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }

    private static byte upgradeType(FeatureUpdateKey update, short version) {
        if (version > 0) {
            return update.upgradeType();
        }
        return update.allowDowngrade() ? SAFE_DOWNGRADE : UPGRADE;
    }

    /** Returns why the update is invalid, or null if it is valid. */
    private String whyImpossible(FeatureUpdateKey update, byte upgradeType) {
        if (update.feature().isEmpty()) {
            return "Feature name can not be empty.";
        }
        if (upgradeType < UPGRADE || upgradeType > UNSAFE_DOWNGRADE) {
            return "Received unknown upgrade type.";
        }
        Optional<ClusterFeature> feature = ClusterFeature.named(update.feature());
        if (feature.isPresent()) {
            return whyImpossible(feature.get(), update.maxVersionLevel(), upgradeType);
        }
        if (update.maxVersionLevel() >= 1) {
            return "Could not apply finalized feature update because the provided feature is not supported.";
        }
        return upgradeType == UPGRADE
                ? "Can not provide versionLevel: " + update.maxVersionLevel()
                        + " less than 1 without setting the SAFE downgradeType in the request."
                : "Can not delete non-existing finalized feature.";
    }

    private String whyImpossible(ClusterFeature feature, short level, byte upgradeType) {
        if (level < 0 || level > feature.maxLevel()) {
            return "The feature has the levels 0 to " + feature.maxLevel() + ".";
        }
        short current = features.levels().of(feature);
        boolean wrongWay = upgradeType == UPGRADE ? level < current || level == 0 : level > current;
        return wrongWay
                ? "The feature has level " + current + ", so this is not "
                        + (upgradeType == UPGRADE ? "an upgrade." : "a downgrade.")
                : null;
    }
}
