package io.barnabas.server.handler.config;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.message.AlterConfigsRequestData;
import io.barnabas.common.message.AlterConfigsResponseData;
import io.barnabas.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.ConfigChanges;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.handler.config.ConfigAlteration.Wanted;
import io.barnabas.storage.log.LogConfigKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** AlterConfigs 0 to 2: replaces the overrides of topics, brokers and groups. */
public final class AlterConfigsHandler implements RequestHandler<AlterConfigsRequestData> {
    private final ConfigAlteration alteration;
    private final Supplier<BrokerConfigs> brokerConfigs;

    /** @param brokerConfigs the configuration in force, which new values must fit */
    public AlterConfigsHandler(ConfigAlteration alteration, Supplier<BrokerConfigs> brokerConfigs) {
        this.alteration = alteration;
        this.brokerConfigs = brokerConfigs;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.ALTER_CONFIGS;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, AlterConfigsRequestData request) {
        List<Wanted> wanted = forEach(request.resources(), resource -> {
            Map<String, String> replacement = new HashMap<>();
            resource.configs().forEach(config -> replacement.put(config.name(), config.value()));
            byte type = resource.resourceType();
            String name = resource.resourceName();
            return new Wanted(
                    type,
                    name,
                    replacement,
                    present -> keepEncryption(present, replace(type, name, present, replacement)));
        });
        alteration.alter(context, wanted, request.validateOnly()).thenAccept(outcomes -> {
            AlterConfigsResponseData response = new AlterConfigsResponseData();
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
    public ApiMessage errorResponse(AlterConfigsRequestData request, short version, Errors error, String message) {
        return new AlterConfigsResponseData()
                .setResponses(forEach(
                        request.resources(), resource -> new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(error.code())
                                .setErrorMessage(message)));
    }

    /** Keeps the encryption setting if the replacement leaves it out. A tool that replaces all settings may not know it. */
    private static Map<String, String> keepEncryption(Map<String, String> present, Map<String, String> replacement) {
        Map<String, String> kept = new HashMap<>(replacement);
        if (present.containsKey(LogConfigKeys.ENCRYPTION)) {
            kept.putIfAbsent(LogConfigKeys.ENCRYPTION, present.get(LogConfigKeys.ENCRYPTION));
        }
        return kept;
    }

    private Map<String, String> replace(
            byte resourceType, String name, Map<String, String> present, Map<String, String> replacement) {
        BrokerConfigs configs = brokerConfigs.get();
        return switch (ConfigResourceType.forId(resourceType)) {
            case BROKER -> ConfigChanges.replaceBroker(configs, alteration.brokerId(), name, replacement);
            case TOPIC -> ConfigChanges.replaceTopic(configs.effective(), name, present, replacement);
            case GROUP -> ConfigChanges.replaceGroup(configs.effective(), replacement);
            default -> throw ConfigAlteration.notServed(resourceType);
        };
    }
}
