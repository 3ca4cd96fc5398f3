package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.common.AppInfo;

/** Routes about the registry itself. Clients use the first one to see whether it runs. */
final class MetadataRoutes {
    private final String kafkaClusterId;
    private final String groupId;

    MetadataRoutes(String kafkaClusterId, String groupId) {
        this.kafkaClusterId = kafkaClusterId;
        this.groupId = groupId;
    }

    void addTo(Router router) {
        router.add("GET", "/", call -> ApiResponse.json(SchemaJson.object()));
        router.add("POST", "/", call -> ApiResponse.json(SchemaJson.object()));
        router.add("GET", "/v1/metadata/id", call -> ApiResponse.json(id()));
        router.add(
                "GET",
                "/v1/metadata/version",
                call -> ApiResponse.json(SchemaJson.object().put("version", AppInfo.barnabasVersion())));
    }

    private ObjectNode id() {
        ObjectNode json = SchemaJson.object();
        ObjectNode scope = json.putObject("scope");
        scope.putArray("path");
        scope.putObject("clusters").put("kafka-cluster", kafkaClusterId).put("schema-registry-cluster", groupId);
        return json;
    }
}
