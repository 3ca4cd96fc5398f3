package io.barnabas.plugins;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigType;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.plugin.PluginHost;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;

/** The broker's settings in the forms that Apache Kafka gives to plugins. Each call returns a new map that may be changed. */
public final class PluginConfigs {
    private PluginConfigs() {}

    /** The configured texts, with {@code broker.id} even if it was generated. */
    public static Map<String, Object> originals(PluginHost host) {
        return originals(host, host.config());
    }

    private static Map<String, Object> originals(PluginHost host, KafkaConfig config) {
        Map<String, Object> originals = new HashMap<>(config.originals());
        originals.put("broker.id", Integer.toString(host.brokerId()));
        originals.put("node.id", Integer.toString(host.brokerId()));
        return originals;
    }

    /** The parsed values of all of Apache's keys, defaults included, and the texts of other keys. */
    public static Map<String, Object> values(PluginHost host, KafkaConfig config) {
        Map<String, Object> values = originals(host, config);
        BrokerConfigDef.DEF.keys().forEach((name, key) -> values.put(name, toApache(key, config.value(name))));
        values.put("broker.id", host.brokerId());
        values.put("node.id", host.brokerId());
        return values;
    }

    /** A parsed value with Apache's type. A class that cannot be loaded stays a name: only built-in ones can be missing. */
    public static Object toApache(ConfigKey<?> key, Object value) {
        if (value instanceof io.barnabas.common.config.Password password) {
            return new Password(password.value());
        }
        if (key.type() == ConfigType.CLASS && value instanceof String name) {
            try {
                return Class.forName(name, false, PluginConfigs.class.getClassLoader());
            } catch (ClassNotFoundException | LinkageError e) {
                return name;
            }
        }
        return value;
    }
}
