package io.barnabas.feature.audit;

import static io.barnabas.feature.audit.Changes.details;

import io.barnabas.common.config.UrlSecrets;
import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.message.AlterConfigsRequestData;
import io.barnabas.common.message.AlterConfigsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.UpdateFeaturesRequestData;
import io.barnabas.common.message.UpdateFeaturesResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.BrokerSecrets;
import io.barnabas.server.config.ConfigOp;
import io.barnabas.server.config.GroupConfigKey;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.server.quota.QuotaKey;
import io.barnabas.server.request.LoggableMessage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the changes of settings, quotas and feature levels. */
final class SettingChanges {
    static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte BROKER_LOGGER = 8;
    private static final byte GROUP = 32;

    private static final Map<Byte, String> TYPES =
            Map.of(TOPIC, "Topic", BROKER, "Broker", BROKER_LOGGER, "BrokerLogger", GROUP, "Group");

    private SettingChanges() {}

    static void replace(AlterConfigsRequestData request, AlterConfigsResponseData response, Changes changes) {
        for (int i = 0; i < request.resources().size(); i++) {
            var resource = request.resources().get(i);
            Short error = Changes.errorAt(response.responses(), i, result -> result.errorCode());
            Settings settings = new Settings(resource.resourceType(), changes.result(error));
            resource.configs().forEach(config -> settings.set(config.name(), config.value()));
            add(changes, resource.resourceName(), error, settings, request.validateOnly());
        }
    }

    static void alter(
            IncrementalAlterConfigsRequestData request, IncrementalAlterConfigsResponseData response, Changes changes) {
        for (int i = 0; i < request.resources().size(); i++) {
            var resource = request.resources().get(i);
            Short error = Changes.errorAt(response.responses(), i, result -> result.errorCode());
            Settings settings = new Settings(resource.resourceType(), changes.result(error));
            for (var config : resource.configs()) {
                String operation = ConfigOp.Type.forId(config.configOperation())
                        .map(Enum::name)
                        .orElse("unknown");
                settings.put(operation.toLowerCase(Locale.ROOT), config.name(), config.value());
            }
            add(changes, resource.resourceName(), error, settings, request.validateOnly());
        }
    }

    /** Adds a change. A validation counts only if it is refused, because a client can probe the broker's files with it. */
    private static void add(
            Changes changes, String name, @Nullable Short error, Settings settings, boolean validateOnly) {
        if (!validateOnly) {
            changes.add(settings.resourceType(), name, error, settings.details());
        } else if (!Entry.mayHaveChanged(changes.result(error))) {
            var details = details("validateOnly", true);
            details.putAll(settings.details());
            changes.add(settings.resourceType(), name, error, details);
        }
    }

    static void alterQuotas(
            AlterClientQuotasRequestData request, AlterClientQuotasResponseData response, Changes changes) {
        for (int i = 0; !request.validateOnly() && i < request.entries().size(); i++) {
            var entry = request.entries().get(i);
            // As in the handler, the last name of a type counts.
            Map<String, String> names = new TreeMap<>();
            entry.entity()
                    .forEach(part ->
                            names.put(part.entityType(), Objects.requireNonNullElse(part.entityName(), "<default>")));
            String entity = names.entrySet().stream()
                    .map(name -> name.getKey() + "=" + name.getValue())
                    .collect(Collectors.joining(","));
            var details = details();
            // Invented keys come last, so that they cannot push a real one out of the line.
            entry.ops().stream()
                    .sorted(Comparator.comparing(op -> QuotaKey.of(op.key()) == null))
                    .forEach(op -> details.put(op.key(), op.remove() ? null : op.value()));
            changes.add("Quota", entity, Changes.errorAt(response.entries(), i, result -> result.errorCode()), details);
        }
    }

    static void updateFeatures(
            UpdateFeaturesRequestData request, UpdateFeaturesResponseData response, Changes changes) {
        if (request.validateOnly()) {
            return;
        }
        var errors = Changes.errors(response.results(), result -> result.feature(), result -> result.errorCode());
        for (var update : request.featureUpdates()) {
            short error = errors.getOrDefault(update.feature(), response.errorCode());
            changes.add("Feature", update.feature(), error, details("level", update.maxVersionLevel()));
        }
    }

    /** The changed settings of one resource, without the values that may be secrets. */
    static final class Settings {
        private final byte type;
        private final String result;

        // The others come last, so that a client cannot push a real setting out of the line with invented ones.
        // As in the handlers, the last value of a name counts.
        private final Map<String, Map<String, ?>> known = new LinkedHashMap<>();
        private final Map<String, Map<String, ?>> others = new LinkedHashMap<>();

        Settings(byte type, String result) {
            this.type = type;
            this.result = result;
        }

        String resourceType() {
            return TYPES.getOrDefault(type, "Unknown");
        }

        void set(String name, @Nullable String value) {
            put("set", name, value);
        }

        void put(String operation, String name, @Nullable String value) {
            boolean isKnown =
                    switch (type) {
                        case TOPIC -> TopicConfigDef.DEF.key(name).isPresent();
                        case GROUP -> GroupConfigKey.exists(name);
                        case BROKER_LOGGER -> true;
                        default -> !BrokerSecrets.mayBeSecret(name);
                    };
            // A value that was not accepted may be a secret under the wrong name.
            boolean isAccepted = result.equals(Entry.OK) || result.equals(Errors.REQUEST_TIMED_OUT.name());
            String shown = null;
            if (value != null && !operation.equals("delete")) {
                shown = isKnown && isAccepted ? UrlSecrets.hideInSetting(name, value) : LoggableMessage.HIDDEN;
            }
            (isKnown ? known : others).put(name, Changes.details("operation", operation, "name", name, "value", shown));
        }

        Map<String, ?> details() {
            return Map.of(
                    "configs",
                    Stream.concat(known.values().stream(), others.values().stream())
                            .toList());
        }
    }
}
