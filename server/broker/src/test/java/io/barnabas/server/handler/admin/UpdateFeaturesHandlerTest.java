package io.barnabas.server.handler.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.UpdateFeaturesRequestData;
import io.barnabas.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import io.barnabas.common.message.UpdateFeaturesResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.FakeContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpdateFeaturesHandlerTest {
    private static final UpdateFeaturesHandler HANDLER = new UpdateFeaturesHandler(() -> true, null);

    private static String refusal(int version, FeatureUpdateKey update) {
        UpdateFeaturesResponseData response = new FakeContext(ApiKeys.UPDATE_FEATURES, version)
                .handledBy(HANDLER, new UpdateFeaturesRequestData().setFeatureUpdates(List.of(update)))
                .response();
        assertEquals(Errors.NONE.code(), response.errorCode());
        assertEquals(Errors.INVALID_REQUEST.code(), response.results().get(0).errorCode());
        return response.results().get(0).errorMessage();
    }

    private static FeatureUpdateKey update(String feature, int level, int upgradeType) {
        return new FeatureUpdateKey()
                .setFeature(feature)
                .setMaxVersionLevel((short) level)
                .setUpgradeType((byte) upgradeType);
    }

    @Test
    void shouldSayWhyAnUnknownFeatureCannotBeUpdated() {
        String unsupported = "Could not apply finalized feature update because the provided feature is not supported.";
        assertEquals(unsupported, refusal(1, update("metadata.version", 21, 1)));
        assertEquals(unsupported, refusal(1, update("f", 5, 3)));
        assertEquals("Can not delete non-existing finalized feature.", refusal(1, update("f", 0, 2)));
        assertEquals("Feature name can not be empty.", refusal(1, update("", 1, 1)));
        assertEquals("Received unknown upgrade type.", refusal(1, update("f", 1, 9)));
        assertEquals(
                "Can not provide versionLevel: 0 less than 1 without setting the SAFE downgradeType in the request.",
                refusal(1, update("f", 0, 1)));
    }

    @Test
    void shouldUnderstandTheFirstVersion() {
        FeatureUpdateKey deletion = new FeatureUpdateKey().setFeature("f").setAllowDowngrade(true);
        assertEquals("Can not delete non-existing finalized feature.", refusal(0, deletion));
    }

    @Test
    void shouldSendTheClientToTheController() {
        assertEquals(
                Errors.NOT_CONTROLLER,
                new FakeContext(ApiKeys.UPDATE_FEATURES, 1)
                        .handledBy(new UpdateFeaturesHandler(() -> false, null), new UpdateFeaturesRequestData())
                        .failure());
    }
}
