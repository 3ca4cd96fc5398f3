package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import io.barnabas.common.security.tls.TlsConfig;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.rest.RestServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The schema registry in which a broker looks up schema ids.
 *
 * @param servers confluent.schema.registry.url, without user names and passwords
 * @param tls confluent.ssl.*; empty for the JDK's trusted certificates
 */
public record SchemaRegistryConfig(List<RestServer> servers, Optional<TlsConfig> tls) {
    /**
     * Reads the settings. The list of servers is empty if the broker has no registry.
     *
     * @throws ConfigException if a setting is invalid
     */
    public static SchemaRegistryConfig of(KafkaConfig config) {
        Map<String, Object> values = SchemaConfigs.BROKER.parse(config.originals());
        @SuppressWarnings("unchecked")
        List<String> urls = (List<String>) values.get(SchemaConfigs.URL);
        Password userInfo = (Password) values.get(SchemaConfigs.USER_INFO);
        boolean hasUserInfo = "USER_INFO".equals(values.get(SchemaConfigs.CREDENTIALS_SOURCE));
        if (hasUserInfo && userInfo == null) {
            throw new ConfigException(SchemaConfigs.CREDENTIALS_SOURCE + "=USER_INFO needs " + SchemaConfigs.USER_INFO);
        }
        return new SchemaRegistryConfig(
                urls.stream()
                        .map(url -> server(url, hasUserInfo ? userInfo : null))
                        .toList(),
                TlsConfig.withPrefix(SchemaConfigs.PREFIX, config.originals()));
    }

    private static RestServer server(String text, Password userInfo) {
        RestServer server = RestServer.parse(SchemaConfigs.URL, text);
        return userInfo == null ? server : new RestServer(server.url(), userInfo);
    }
}
