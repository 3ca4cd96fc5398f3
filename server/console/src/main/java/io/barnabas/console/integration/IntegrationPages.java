package io.barnabas.console.integration;

import io.barnabas.common.config.ConfigException;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Templates;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.SchemaRegistryConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.rest.RestServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the pages about schemas and connectors. */
public final class IntegrationPages {
    private IntegrationPages() {}

    /** The pages by their path. */
    public static Map<String, Page> of(KafkaConfig config, int brokerId, Templates templates) {
        JsonSource registry = registry(config);
        return Map.of(
                Section.SCHEMAS.path(),
                new SubjectsPage(registry, brokerId, templates),
                SubjectPage.PATH,
                new SubjectPage(registry, brokerId, templates),
                Section.CONNECTORS.path(),
                new ConnectorsPage(connect(config.get(BarnabasConfigs.CONNECT_URL)), brokerId, templates));
    }

    /** Null if the broker has no schema registry. */
    public static JsonSource registry(KafkaConfig config) {
        SchemaRegistryConfig registry = SchemaRegistryConfig.of(config);
        return registry.servers().isEmpty()
                ? null
                : new RestSource("The schema registry", registry.servers(), registry.tls());
    }

    /** Null without a URL. An invalid one fails only this page, because health checks and metrics share the listener. */
    public static JsonSource connect(String url) {
        if (url.isEmpty()) {
            return null;
        }
        try {
            RestServer server = RestServer.parse(BarnabasConfigs.CONNECT_URL.name(), url);
            return new RestSource("Kafka Connect", List.of(server), Optional.empty());
        } catch (ConfigException e) {
            return path -> {
                throw new IOException(e.getMessage() + ".", e);
            };
        }
    }
}
