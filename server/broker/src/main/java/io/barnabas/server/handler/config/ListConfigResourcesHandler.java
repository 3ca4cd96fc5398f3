package io.barnabas.server.handler.config;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.ListConfigResourcesRequestData;
import io.barnabas.common.message.ListConfigResourcesResponseData;
import io.barnabas.common.message.ListConfigResourcesResponseData.ConfigResource;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.StoredGroupConfigs;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.metadata.MetadataCache;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * ListConfigResources 0 to 1 (KIP-1142): the topics, the live brokers, and the groups that have settings of their own. Version 0
 * asks only for subscriptions to client metrics, of which there are none.
 */
public final class ListConfigResourcesHandler implements RequestHandler<ListConfigResourcesRequestData> {
    private final MetadataCache metadata;
    private final StoredGroupConfigs groups;

    public ListConfigResourcesHandler(MetadataCache metadata, StoredGroupConfigs groups) {
        this.metadata = metadata;
        this.groups = groups;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.LIST_CONFIG_RESOURCES;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, ListConfigResourcesRequestData request) {
        Permissions.requireCluster(context, AclOperation.DESCRIBE_CONFIGS);
        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        for (ConfigResourceType type : types(request, context.apiVersion())) {
            for (String name : names(type)) {
                response.configResources()
                        .add(new ConfigResource().setResourceType(type.id()).setResourceName(name));
            }
        }
        context.respond(response);
    }

    @Override
    public ApiMessage errorResponse(
            ListConfigResourcesRequestData request, short version, Errors error, String message) {
        return new ListConfigResourcesResponseData().setErrorCode(error.code());
    }

    private static Set<ConfigResourceType> types(ListConfigResourcesRequestData request, short version) {
        if (version == 0) {
            return EnumSet.of(ConfigResourceType.CLIENT_METRICS);
        }
        Set<ConfigResourceType> types = EnumSet.noneOf(ConfigResourceType.class);
        request.resourceTypes().forEach(id -> types.add(ConfigResourceType.forId(id)));
        return types.isEmpty() ? EnumSet.complementOf(EnumSet.of(ConfigResourceType.UNKNOWN)) : types;
    }

    private List<String> names(ConfigResourceType type) {
        return switch (type) {
            case TOPIC -> {
                List<String> topics = new ArrayList<>();
                metadata.image().forEachTopic(topic -> topics.add(topic.name()));
                yield topics;
            }
            case BROKER, BROKER_LOGGER ->
                metadata.image().brokers().keySet().stream()
                        .map(String::valueOf)
                        .toList();
            case GROUP -> groups.groupIds();
            case CLIENT_METRICS -> List.of();
            case UNKNOWN -> throw new ApiException(Errors.UNSUPPORTED_VERSION);
        };
    }
}
