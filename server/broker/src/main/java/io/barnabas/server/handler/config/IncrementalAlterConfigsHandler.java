package io.barnabas.server.handler.config;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.ConfigChanges;
import io.barnabas.server.config.ConfigOp;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.config.ConfigAlteration.Wanted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * IncrementalAlterConfigs 0 to 1 (KIP-339): sets, deletes, appends to and subtracts from overrides of topics, brokers and
 * groups. It also changes log levels (KIP-412).
 */
public final class IncrementalAlterConfigsHandler implements RequestHandler<IncrementalAlterConfigsRequestData> {
    private final ConfigAlteration alteration;
    private final Supplier<BrokerConfigs> brokerConfigs;

    /** @param brokerConfigs the configuration in force, which new values must fit */
    public IncrementalAlterConfigsHandler(ConfigAlteration alteration, Supplier<BrokerConfigs> brokerConfigs) {
        this.alteration = alteration;
        this.brokerConfigs = brokerConfigs;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.INCREMENTAL_ALTER_CONFIGS;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    /** Identifies a resource, to detect duplicates in a request. */
    private record Resource(byte type, String name) {}

    @Override
    public void handle(RequestContext context, IncrementalAlterConfigsRequestData request) {
        Set<Resource> twice = namedTwice(request);
        List<Wanted> wanted = forEach(request.resources(), resource -> {
            Map<String, String> requested = new HashMap<>();
            resource.configs().forEach(config -> requested.put(config.name(), config.value()));
            boolean again = twice.contains(new Resource(resource.resourceType(), resource.resourceName()));
            return new Wanted(
                    resource.resourceType(),
                    resource.resourceName(),
                    requested,
                    present -> change(resource, present, again, request.validateOnly()));
        });
        alteration.alter(context, wanted, request.validateOnly()).thenAccept(outcomes -> {
            IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
            for (int i = 0; i < wanted.size(); i++) {
                response.responses()
                        .add(new AlterConfigsResourceResponse()
                                .setResourceType(wanted.get(i).resourceType())
                                .setResourceName(wanted.get(i).name())
                                .setErrorCode(outcomes.get(i).error().code())
                                .setErrorMessage(outcomes.get(i).message()));
            }
            context.respond(response);
        });
    }

    @Override
    public ApiMessage errorResponse(
            IncrementalAlterConfigsRequestData request, short version, Errors error, String message) {
        return new IncrementalAlterConfigsResponseData()
                .setResponses(forEach(
                        request.resources(),
                        resource -> new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(error.code())
                                .setErrorMessage(message)));
    }

    private static Set<Resource> namedTwice(IncrementalAlterConfigsRequestData request) {
        Set<Resource> seen = new HashSet<>();
        Set<Resource> twice = new HashSet<>();
        for (AlterConfigsResource resource : request.resources()) {
            Resource named = new Resource(resource.resourceType(), resource.resourceName());
            if (!seen.add(named)) {
                twice.add(named);
            }
        }
        return twice;
    }

    private Map<String, String> change(
            AlterConfigsResource resource, Map<String, String> present, boolean again, boolean validateOnly) {
        if (again) {
            throw new ApiException(Errors.INVALID_REQUEST, "Each resource must appear at most once.");
        }
        List<ConfigOp> ops = new ArrayList<>(resource.configs().size());
        for (AlterableConfig config : resource.configs()) {
            ConfigOp.Type type = ConfigOp.Type.forId(config.configOperation())
                    .orElseThrow(() -> new ApiException(
                            Errors.INVALID_REQUEST, "Unknown operation type id " + config.configOperation()));
            ops.add(new ConfigOp(config.name(), type, config.value()));
        }
        String name = resource.resourceName();
        BrokerConfigs configs = brokerConfigs.get();
        return switch (ConfigResourceType.forId(resource.resourceType())) {
            case BROKER -> ConfigChanges.alterBroker(configs, alteration.brokerId(), name, present, ops);
            case TOPIC -> ConfigChanges.alterTopic(configs.effective(), name, present, ops);
            case GROUP -> ConfigChanges.alterGroup(configs.effective(), present, ops);
            case BROKER_LOGGER -> {
                BrokerLoggers.alter(alteration.brokerId(), name, ops, validateOnly);
                yield present;
            }
            default -> throw ConfigAlteration.notServed(resource.resourceType());
        };
    }
}
