package io.barnabas.server.handler;

import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import io.barnabas.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.levels.ClusterFeature;
import io.barnabas.server.levels.FeatureLevels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * ApiVersions 0 to 4: lists exactly the APIs and versions that this broker serves (KIP-35, KIP-511). Only our own
 * clients learn of the private APIs, so that no other client or proxy meets numbers that it does not expect.
 *
 * <p>It also lists the features of the cluster (KIP-584).
 */
public final class ApiVersionsHandler implements RequestHandler<ApiVersionsRequestData> {
    private static final short FIRST_VERSION_WITH_CLIENT_INFORMATION = 3;
    /**
     * The first version that reports features from level 0. Clients of older versions fail on a feature whose lowest level is 0
     * (KAFKA-17011).
     */
    private static final short FIRST_VERSION_WITH_LEVEL_0 = 4;
    /**
     * The valid names and versions of client software (KIP-511). They start and end with a letter or digit, and may also contain dots and
     * hyphens.
     */
    private static final Pattern CLIENT_INFORMATION = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    /**
     * The releases 1.19 to 1.21.5 of franz-go. With transaction version 2, they skip an abort after a refused write or an unanswered commit,
     * and are then fenced.
     */
    private static final Pattern FAULTY_FRANZ_GO = Pattern.compile("v1\\.(19\\.\\d+|20\\.\\d+|21\\.[0-5])(-.*)?");

    private static final String FRANZ_GO = "kgo";
    /** The last versions before transaction version 2. Hiding the feature is not enough, because franz-go 1.19.0 looks only at these. */
    private static final Map<ApiKeys, Integer> LAST_OF_VERSION_1 =
            Map.of(ApiKeys.PRODUCE, 11, ApiKeys.END_TXN, 4, ApiKeys.TXN_OFFSET_COMMIT, 4);

    private final List<ApiVersion> served;
    private final List<ApiVersion> servedToOthers;
    private final ApiVersion itself;
    private final Supplier<FeatureLevels> features;

    /** Advertises these handlers, and itself. */
    ApiVersionsHandler(List<? extends RequestHandler<?>> others, Supplier<FeatureLevels> features) {
        this.features = features;
        List<ApiVersion> versions = new ArrayList<>();
        others.forEach(handler -> versions.add(versionsOf(handler)));
        versions.add(versionsOf(this));
        versions.sort(Comparator.comparingInt(ApiVersion::apiKey));
        this.served = List.copyOf(versions);
        this.servedToOthers = versions.stream()
                .filter(version -> !ApiKeys.forId(version.apiKey()).isPrivate())
                .toList();
        this.itself = versionsOf(this);
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.API_VERSIONS;
    }

    @Override
    public short maxVersion() {
        return 4;
    }

    @Override
    public void handle(RequestContext context, ApiVersionsRequestData request) {
        short version = context.apiVersion();
        if (version < minVersion() || version > maxVersion()) {
            context.respond(new ApiVersionsResponseData()
                    .setErrorCode(Errors.UNSUPPORTED_VERSION.code())
                    .setApiKeys(List.of(itself)));
        } else if (version >= FIRST_VERSION_WITH_CLIENT_INFORMATION) {
            respondToNamedClient(context, request);
        } else {
            context.respond(response(version, servedToOthers));
        }
    }

    @Override
    public ApiMessage errorResponse(ApiVersionsRequestData request, short version, Errors error, String message) {
        return new ApiVersionsResponseData().setErrorCode(error.code());
    }

    private void respondToNamedClient(RequestContext context, ApiVersionsRequestData request) {
        if (isValid(request.clientSoftwareName()) && isValid(request.clientSoftwareVersion())) {
            context.onClientInformation(
                    new ClientInformation(request.clientSoftwareName(), request.clientSoftwareVersion()));
            boolean own = request.clientSoftwareName().equals(ApiKeys.OWN_CLIENT_SOFTWARE);
            ApiVersionsResponseData response = response(context.apiVersion(), own ? served : servedToOthers);
            if (request.clientSoftwareName().equals(FRANZ_GO)
                    && FAULTY_FRANZ_GO.matcher(request.clientSoftwareVersion()).matches()) {
                hideTransactionVersion2(response);
            }
            context.respond(response);
        } else {
            context.respond(new ApiVersionsResponseData().setErrorCode(Errors.INVALID_REQUEST.code()));
        }
    }

    /** Builds a response. It is not shared, because each client has its own throttle time. */
    private ApiVersionsResponseData response(short version, List<ApiVersion> apis) {
        FeatureLevels levels = features.get();
        ApiVersionsResponseData response =
                new ApiVersionsResponseData().setApiKeys(apis).setFinalizedFeaturesEpoch(levels.epoch());
        for (ClusterFeature feature : ClusterFeature.values()) {
            response.supportedFeatures()
                    .add(new SupportedFeatureKey()
                            .setName(feature.featureName())
                            .setMinVersion((short) (version >= FIRST_VERSION_WITH_LEVEL_0 ? 0 : 1))
                            .setMaxVersion(feature.maxLevel()));
            short level = levels.of(feature);
            if (level > 0) {
                response.finalizedFeatures()
                        .add(new FinalizedFeatureKey()
                                .setName(feature.featureName())
                                .setMinVersionLevel(level)
                                .setMaxVersionLevel(level));
            }
        }
        return response;
    }

    private static void hideTransactionVersion2(ApiVersionsResponseData response) {
        response.finalizedFeatures()
                .removeIf(feature -> feature.name().equals(ClusterFeature.TRANSACTIONS.featureName()));
        response.setApiKeys(response.apiKeys().stream()
                .map(api -> new ApiVersion()
                        .setApiKey(api.apiKey())
                        .setMinVersion(api.minVersion())
                        .setMaxVersion(LAST_OF_VERSION_1
                                .getOrDefault(ApiKeys.forId(api.apiKey()), (int) api.maxVersion())
                                .shortValue()))
                .toList());
    }

    private static boolean isValid(String clientInformation) {
        return CLIENT_INFORMATION.matcher(clientInformation).matches();
    }

    private static ApiVersion versionsOf(RequestHandler<?> handler) {
        return new ApiVersion()
                .setApiKey(handler.apiKey().id)
                .setMinVersion(handler.minVersion())
                .setMaxVersion(handler.maxVersion());
    }
}
