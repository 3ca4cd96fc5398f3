package io.barnabas.connect.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.ws.rs.container.ContainerRequestContext;
import javax.ws.rs.container.ContainerResponseContext;
import javax.ws.rs.container.ContainerResponseFilter;
import javax.ws.rs.container.DynamicFeature;
import javax.ws.rs.container.ResourceInfo;
import javax.ws.rs.core.FeatureContext;
import javax.ws.rs.ext.ReaderInterceptor;
import javax.ws.rs.ext.ReaderInterceptorContext;
import org.apache.kafka.common.config.ConfigTransformer;

/**
 * Keeps the values of config providers out of the responses of {@code PUT /connector-plugins/NAME/config/validate} (CVE-2026-116593).
 * Connect 3.9 resolves a variable such as <code>${file:PATH:KEY}</code>, and returns the result. The worker's Jersey finds this class
 * as a service.
 */
public final class ValidationFilter implements DynamicFeature {
    static final String HIDDEN = "The message is hidden, because it may contain the value of a config provider.";

    private static final String SETTINGS = ValidationFilter.class.getName();
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public void configure(ResourceInfo resource, FeatureContext context) {
        if (resource.getResourceMethod().getName().equals("validateConfigs")) {
            context.register(new Exchange());
        }
    }

    /** Notes the settings of a request that has variables, and replaces the response to it. */
    private static final class Exchange implements ReaderInterceptor, ContainerResponseFilter {
        @Override
        public Object aroundReadFrom(ReaderInterceptorContext request) throws IOException {
            Object body = request.proceed();
            if (body instanceof Map<?, ?> settings && hasVariable(settings)) {
                request.setProperty(SETTINGS, settings);
            }
            return body;
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (request.getProperty(SETTINGS) instanceof Map<?, ?> settings && response.hasEntity()) {
                response.setEntity(withoutSecrets(JSON.valueToTree(response.getEntity()), settings));
            }
        }
    }

    static boolean hasVariable(Map<?, ?> settings) {
        return settings.values().stream().anyMatch(ValidationFilter::isVariable);
    }

    private static boolean isVariable(Object value) {
        return ConfigTransformer.DEFAULT_PATTERN.matcher(String.valueOf(value)).find();
    }

    /**
     * Returns which settings are invalid, with the values as they were sent. A connector can copy a secret into the value, the errors
     * or the recommendations of any other setting, so none of these is kept.
     */
    static JsonNode withoutSecrets(JsonNode response, Map<?, ?> settings) {
        ObjectNode result = JSON.createObjectNode();
        if (!response.has("configs")) {
            return result.put("error_code", response.path("error_code").asInt()).put("message", HIDDEN);
        }
        result.put("name", (String) settings.get("connector.class")).set("error_count", response.get("error_count"));
        Set<String> groups = new LinkedHashSet<>();
        ArrayNode configs = result.putArray("configs");
        for (JsonNode config : response.get("configs")) {
            JsonNode definition = config.path("definition");
            JsonNode value = config.path("value");
            String name =
                    (definition.isObject() ? definition : value).path("name").asText();
            // These names contain an alias, which can come from a variable.
            boolean mayBeSecret = Stream.of("transforms", "predicates")
                    .anyMatch(aliases -> name.startsWith(aliases + ".") && isVariable(settings.get(aliases)));
            if (mayBeSecret && !settings.containsKey(name)) {
                continue;
            }
            if (value instanceof ObjectNode shown) {
                String sent = (String) settings.get(name);
                shown.put(
                        "value",
                        sent != null ? sent : definition.path("default_value").textValue());
                shown.putArray("recommended_values");
                JsonNode errors = shown.path("errors");
                ArrayNode hidden = shown.putArray("errors");
                errors.forEach(error -> hidden.add(HIDDEN));
            }
            if (definition.hasNonNull("group")) {
                groups.add(definition.get("group").asText());
            }
            configs.add(config);
        }
        groups.forEach(result.putArray("groups")::add);
        return result;
    }
}
