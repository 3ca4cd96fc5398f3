package io.barnabas.clients.admin;

import java.util.List;

/**
 * The APIs and versions that a broker serves.
 *
 * @param versions the range of versions of each API, in the broker's order
 * @param features the features that it supports, and those that the cluster has finalized
 */
public record BrokerApiVersions(List<ApiVersion> versions, FeatureMetadata features) {

    /**
     * The versions of one request.
     *
     * @param apiKey its number; this client may not know it
     * @param minVersion the oldest one served
     * @param maxVersion the newest one served
     */
    public record ApiVersion(short apiKey, short minVersion, short maxVersion) {}
}
