package io.barnabas.server.handler.admin;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AclOperation;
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
import java.util.function.BooleanSupplier;

/**
 * UpdateFeatures 0 to 1 (KIP-584). Brokers with ZooKeeper have no features, so no update is possible. The response says
 * why.
 */
public final class UpdateFeaturesHandler implements RequestHandler<UpdateFeaturesRequestData> {
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;
    private static final byte UNSAFE_DOWNGRADE = 3;

    private final BooleanSupplier isController;

    /** @param isController whether this broker is the controller now */
    public UpdateFeaturesHandler(BooleanSupplier isController) {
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
        short version = context.apiVersion();
        context.respond(new UpdateFeaturesResponseData()
                .setResults(forEach(request.featureUpdates(), update -> new UpdatableFeatureResult()
                        .setFeature(update.feature())
                        .setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage(whyImpossible(update, upgradeType(update, version))))));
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

    private static String whyImpossible(FeatureUpdateKey update, byte upgradeType) {
        if (update.feature().isEmpty()) {
            return "Feature name can not be empty.";
        }
        if (upgradeType < UPGRADE || upgradeType > UNSAFE_DOWNGRADE) {
            return "Received unknown upgrade type.";
        }
        if (update.maxVersionLevel() >= 1) {
            return "Could not apply finalized feature update because the provided feature is not supported.";
        }
        return upgradeType == UPGRADE
                ? "Can not provide versionLevel: " + update.maxVersionLevel()
                        + " less than 1 without setting the SAFE downgradeType in the request."
                : "Can not delete non-existing finalized feature.";
    }
}
