package io.barnabas.clients;

import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import java.util.HashMap;
import java.util.Map;

/** The API versions that a node supports, from its ApiVersions response. */
final class NodeVersions {
    private final Map<Short, VersionRange> ranges = new HashMap<>();

    NodeVersions(ApiVersionsResponseData response) {
        for (ApiVersionsResponseData.ApiVersion version : response.apiKeys()) {
            ranges.put(version.apiKey(), new VersionRange(version.minVersion(), version.maxVersion()));
        }
    }

    /** The versions that both the node and the client support. The range may be empty. */
    VersionRange common(ApiKeys api, VersionRange ours) {
        VersionRange theirs = ranges.get(api.id);
        return theirs == null ? VersionRange.none() : ours.intersect(theirs);
    }
}
