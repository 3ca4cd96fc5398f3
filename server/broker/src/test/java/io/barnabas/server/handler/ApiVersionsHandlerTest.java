package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.levels.FeatureLevels;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which clients learn of transaction version 2. */
class ApiVersionsHandlerTest {
    private static final FeatureLevels LEVELS =
            FeatureLevels.decode(Map.of("epoch", "2", "group.version", "1", "transaction.version", "2"));

    @Test
    void shouldHideTransactionVersion2OnlyFromTheReleasesOfFranzGoThatFailWithIt(@TempDir Path logDir)
            throws Exception {
        try (TestBroker broker = new TestBroker(logDir, Map.of())) {
            List<RequestHandler<?>> served = Stream.of(ApiKeys.PRODUCE, ApiKeys.END_TXN, ApiKeys.TXN_OFFSET_COMMIT)
                    .<RequestHandler<?>>map(api -> broker.handlers.forId(api.id))
                    .toList();
            var handler = new ApiVersionsHandler(served, () -> LEVELS);

            for (String faulty : List.of("v1.19.0", "v1.20.7", "v1.21.5", "v1.20.1-0.20251001120000-0123456789ab")) {
                assertEquals("[group.version] [11, 4, 4, 4]", offer(handler, "kgo", faulty), faulty);
            }
            String all = "[group.version, transaction.version] [12, 4, 5, 5]";
            for (String fixed : List.of("v1.21.6", "v1.21.10", "v1.22.0", "unknown")) {
                assertEquals(all, offer(handler, "kgo", fixed), fixed);
            }
            assertEquals(all, offer(handler, "sarama", "v1.20.7"));
        }
    }

    /** The enabled features, and the highest versions of Produce, ApiVersions, EndTxn and TxnOffsetCommit. */
    private static String offer(ApiVersionsHandler handler, String software, String release) {
        ApiVersionsResponseData response = new FakeContext(ApiKeys.API_VERSIONS, 4)
                .handledBy(
                        handler,
                        new ApiVersionsRequestData()
                                .setClientSoftwareName(software)
                                .setClientSoftwareVersion(release))
                .response();
        return response.finalizedFeatures().stream()
                        .map(FinalizedFeatureKey::name)
                        .toList() + " "
                + response.apiKeys().stream().map(api -> api.maxVersion()).toList();
    }
}
