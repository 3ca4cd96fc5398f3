package com.example.plugins;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** The value of a variable is its path, the parameter {@code separator}, and its key. */
public final class EchoConfigProvider implements ConfigProvider {
    private Object separator;

    @Override
    public void configure(Map<String, ?> parameters) {
        separator = parameters.get("separator");
    }

    @Override
    public ConfigData get(String path) {
        return get(path, Set.of());
    }

    @Override
    public ConfigData get(String path, Set<String> keys) {
        return new ConfigData(keys.stream().collect(Collectors.toMap(key -> key, key -> path + separator + key)));
    }

    @Override
    public void close() {}
}
