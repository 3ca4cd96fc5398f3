package io.barnabas.clients.admin;

import io.barnabas.clients.admin.AdminCall.RequestSpec;
import io.barnabas.common.message.UpdateFeaturesRequestData;
import io.barnabas.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import io.barnabas.common.message.UpdateFeaturesResponseData;
import io.barnabas.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Calls that the controller answers about the features of the cluster. */
final class FeatureCalls {
    private final Consumer<AdminCall> submit;
    private final int requestTimeoutMs;

    FeatureCalls(Consumer<AdminCall> submit, int requestTimeoutMs) {
        this.submit = submit;
        this.requestTimeoutMs = requestTimeoutMs;
    }

    Map<String, CompletableFuture<Void>> update(Map<String, FeatureUpdate> updates, boolean validateOnly) {
        if (updates.containsKey("")) {
            throw new IllegalArgumentException("Provided feature can not be empty.");
        }
        Futures<String, Void> futures = new Futures<>(updates.keySet());
        submit.accept(new AdminCall(
                "updateFeatures",
                Target.CONTROLLER,
                new RequestSpec(
                        ApiKeys.UPDATE_FEATURES,
                        version -> request(updates, validateOnly, version),
                        UpdateFeaturesResponseData::new),
                response -> settle(futures, (UpdateFeaturesResponseData) response),
                futures::failRest));
        return futures.asMap();
    }

    private UpdateFeaturesRequestData request(Map<String, FeatureUpdate> updates, boolean validateOnly, short version) {
        UpdateFeaturesRequestData request =
                new UpdateFeaturesRequestData().setTimeoutMs(requestTimeoutMs).setValidateOnly(validateOnly);
        updates.forEach((feature, update) -> {
            FeatureUpdateKey key = new FeatureUpdateKey().setFeature(feature).setMaxVersionLevel(update.level());
            request.featureUpdates()
                    .add(
                            version == 0
                                    ? key.setAllowDowngrade(update.type() != FeatureUpdate.Type.UPGRADE)
                                    : key.setUpgradeType(update.type().id()));
        });
        return request;
    }

    private static void settle(Futures<String, Void> futures, UpdateFeaturesResponseData response) {
        Errors refused = Errors.forCode(response.errorCode());
        if (refused != Errors.NONE) {
            throw refused.exception(response.errorMessage());
        }
        for (UpdatableFeatureResult result : response.results()) {
            Errors error = Errors.forCode(result.errorCode());
            if (error == Errors.NONE) {
                futures.complete(result.feature(), null);
            } else {
                futures.fail(result.feature(), error.exception(result.errorMessage()));
            }
        }
        futures.failRest(Errors.UNKNOWN_SERVER_ERROR.exception(
                "The controller's response did not contain a result for the feature"));
    }
}
