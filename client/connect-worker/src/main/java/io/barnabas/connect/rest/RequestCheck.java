package io.barnabas.connect.rest;

import io.barnabas.connect.removed.TaskCheck;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.connect.runtime.rest.entities.CreateConnectorRequest;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;

/** Refuses connector settings that Connect 4 would mishandle. The worker's Jersey finds this class as a service. */
public final class RequestCheck implements DynamicFeature {
    /** A patch is not checked here, because it shows only a part of the settings. {@code TaskCheck} sees the result. */
    @Override
    public void configure(ResourceInfo resource, FeatureContext context) {
        switch (resource.getResourceMethod().getName()) {
            case "createConnector", "putConnectorConfig" -> context.register(new BodyCheck(TaskCheck::refusal));
            case "validateConfigs" -> context.register(new BodyCheck(RequestCheck::variableAlias));
            default -> {}
        }
    }

    /**
     * Connect keeps the value of a variable out of a validation's response (CVE-2026-116593), except for an alias, which becomes a part
     * of the names of further settings.
     */
    private static Optional<String> variableAlias(Map<String, String> settings) {
        return Stream.of("transforms", "predicates")
                .filter(name -> String.valueOf(settings.get(name)).contains("${"))
                .map(name ->
                        "The response would show the value of the variable in " + name + ". Name the aliases directly.")
                .findFirst();
    }

    private record BodyCheck(Function<Map<String, String>, Optional<String>> refusal) implements ReaderInterceptor {
        @Override
        @SuppressWarnings("unchecked")
        public Object aroundReadFrom(ReaderInterceptorContext request) throws IOException {
            Object body = request.proceed();
            Object settings = body instanceof CreateConnectorRequest creation ? creation.config() : body;
            if (settings instanceof Map<?, ?>) {
                refusal.apply((Map<String, String>) settings).ifPresent(reason -> {
                    throw new BadRequestException(reason);
                });
            }
            return body;
        }
    }
}
