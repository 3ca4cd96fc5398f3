package io.barnabas.server.config;

import io.barnabas.common.config.ConfigException;
import io.barnabas.server.config.keys.BarnabasConfigs;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed value of {@code barnabas.http.listener}.
 *
 * @param host name or address, IPv6 without brackets; empty for all interfaces
 * @param port TCP port; 0 lets the system choose
 * @param securedLike the name of the Kafka listener whose users and certificates it uses; empty if the setting names none
 */
public record HttpListenerConfig(String host, int port, String securedLike) {
    private static final Pattern FORM =
            Pattern.compile("(?:([^:/]+)://)?(?:\\[([0-9a-fA-F:.%]+)]|([0-9a-zA-Z\\-._]*)):(\\d{1,5})");
    private static final int MAX_PORT = 65_535;

    /**
     * Reads the setting, which must not be empty.
     *
     * @throws ConfigException if it has another form or names a listener that does not exist
     */
    public static HttpListenerConfig of(KafkaConfig config) {
        String text = config.get(BarnabasConfigs.HTTP_LISTENER);
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches() || Integer.parseInt(matcher.group(4)) > MAX_PORT) {
            throw invalid(text, "the form is host:port, for example 127.0.0.1:8090");
        }
        String host = matcher.group(2) == null ? matcher.group(3) : matcher.group(2);
        String name = matcher.group(1) == null ? "" : matcher.group(1).toUpperCase(Locale.ROOT);
        if (!name.isEmpty() && config.listeners().listener(name).isEmpty()) {
            throw invalid(
                    text,
                    "there is no Kafka listener " + name + " whose users and certificates it could use. The form is"
                            + " host:port, without http://");
        }
        return new HttpListenerConfig(host, Integer.parseInt(matcher.group(4)), name);
    }

    /**
     * Reads {@code barnabas.http.host.names}.
     *
     * @throws ConfigException if one of them is not a plain host name
     */
    public static List<String> hostNames(KafkaConfig config) {
        List<String> names = config.get(BarnabasConfigs.HTTP_HOST_NAMES);
        for (String name : names) {
            if (!name.matches("[\\w.-]*\\w")) {
                throw ConfigException.invalidValue(
                        BarnabasConfigs.HTTP_HOST_NAMES.name(),
                        name,
                        "a name has no scheme, port or wildcard, for example kafka.example.com");
            }
        }
        return names;
    }

    /**
     * Reads {@code barnabas.http.path.prefix}. The result is empty, or has a slash at its start and none at its end. It needs no
     * escaping in a URL or in HTML.
     *
     * @throws ConfigException if it is not such a path
     */
    public static String pathPrefix(KafkaConfig config) {
        String text = config.get(BarnabasConfigs.HTTP_PATH_PREFIX);
        if (!text.matches("(/\\w[\\w.-]*)*/?")) {
            throw ConfigException.invalidValue(
                    BarnabasConfigs.HTTP_PATH_PREFIX.name(),
                    text,
                    "the form is /kafka or /tools/kafka-1, with letters, digits, '.', '_' and '-'");
        }
        return text.replaceFirst("/$", "");
    }

    /**
     * Reads {@code barnabas.http.sign.out.path}. The result is empty, or a path on the console's host, which may have a query.
     *
     * @throws ConfigException if it is not such a path
     */
    public static String signOutPath(KafkaConfig config) {
        String text = config.get(BarnabasConfigs.HTTP_SIGN_OUT_PATH);
        if (!text.matches("(/\\w\\S*)?")) {
            throw ConfigException.invalidValue(
                    BarnabasConfigs.HTTP_SIGN_OUT_PATH.name(),
                    text,
                    "it is a path without a host, for example /oauth2/sign_out");
        }
        return text;
    }

    private static ConfigException invalid(String text, String reason) {
        return ConfigException.invalidValue(BarnabasConfigs.HTTP_LISTENER.name(), text, reason);
    }
}
