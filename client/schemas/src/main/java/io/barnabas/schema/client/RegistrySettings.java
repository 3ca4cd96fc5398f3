package io.barnabas.schema.client;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.rest.RestClient;
import io.barnabas.common.security.tls.TlsConfig;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of clients of the registry, with the names that Confluent's clients use. */
final class RegistrySettings {
    static final String URL = "schema.registry.url";

    private static final String PREFIX = "schema.registry.";
    private static final String CREDENTIALS_SOURCE = "basic.auth.credentials.source";
    private static final String USER_INFO = "basic.auth.user.info";
    private static final String JAAS = "sasl.jaas.config";
    private static final String TOKEN = "bearer.auth.token";
    private static final String TOKEN_SOURCE = "bearer.auth.credentials.source";
    private static final int MAX_RESPONSE_BYTES = 32 << 20;

    private final Map<String, ?> settings;

    RegistrySettings(Map<String, ?> settings) {
        this.settings = settings;
    }

    /**
     * One address of the registry.
     *
     * @param url the URL without credentials and without a slash at the end
     * @param authorization the header with credentials, or null
     */
    record Address(String url, String authorization) {
        /** Credentials must not appear in logs. */
        @Override
        public String toString() {
            return url;
        }
    }

    /** @throws IllegalArgumentException if an address or the credentials cannot be used */
    List<Address> addresses() {
        Object value = settings.get(URL);
        Collection<?> urls = value instanceof Collection<?> list
                ? list
                : Arrays.asList(value == null ? new String[0] : value.toString().split(","));
        List<Address> addresses = new ArrayList<>();
        for (Object url : urls) {
            if (!url.toString().isBlank()) {
                addresses.add(address(url.toString().trim()));
            }
        }
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException(
                    "The address of the schema registry is missing: set " + URL + ", such as http://localhost:8081");
        }
        return List.copyOf(addresses);
    }

    private Address address(String text) {
        int at = text.lastIndexOf('@');
        int host = text.indexOf("://") + 3;
        String withoutLogin = at < host ? text : text.substring(0, host) + text.substring(at + 1);
        URI uri;
        String login;
        try {
            uri = URI.create(withoutLogin);
            login = at < host ? null : URI.create(text).getUserInfo();
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
        if (!"http".equals(uri.getScheme()) && !"https".equals(uri.getScheme())
                || uri.getHost() == null
                || uri.getQuery() != null) {
            throw invalid();
        }
        return new Address(withoutLogin.replaceAll("/+$", ""), authorization(login));
    }

    /** Without the value, because a password can be anywhere in an invalid URL. */
    private static IllegalArgumentException invalid() {
        return new IllegalArgumentException(URL + " is not an address: it must look like http://localhost:8081");
    }

    private String authorization(String loginInUrl) {
        String token = text(TOKEN);
        if (token != null) {
            return "Bearer " + token;
        }
        String tokenSource = text(TOKEN_SOURCE);
        if (tokenSource != null) {
            throw new IllegalArgumentException(
                    TOKEN_SOURCE + "=" + tokenSource + " needs " + TOKEN + ": only fixed tokens are supported");
        }
        String source = text(CREDENTIALS_SOURCE);
        String login =
                switch (source == null ? "URL" : source.toUpperCase(Locale.ROOT)) {
                    case "URL" -> loginInUrl;
                    case "USER_INFO" -> required(USER_INFO);
                    case "SASL_INHERIT" -> jaas("username") + ":" + jaas("password");
                    default ->
                        throw new IllegalArgumentException(
                                CREDENTIALS_SOURCE + "=" + source + " is not one of URL, USER_INFO and SASL_INHERIT");
                };
        return login == null ? null : RestClient.basic(login);
    }

    private String required(String name) {
        String value = text(name);
        if (value == null) {
            throw new IllegalArgumentException(CREDENTIALS_SOURCE + "=" + text(CREDENTIALS_SOURCE) + " needs " + name);
        }
        return value;
    }

    private String jaas(String option) {
        Matcher matcher = Pattern.compile("\\b" + option + "\\s*=\\s*(?:\"((?:[^\"\\\\]|\\\\.)*)\"|([^\\s;\"]+))")
                .matcher(required(JAAS));
        if (!matcher.find()) {
            throw new IllegalArgumentException(JAAS + " has no " + option + " for the schema registry");
        }
        return matcher.group(1) == null ? matcher.group(2) : matcher.group(1).replaceAll("\\\\(.)", "$1");
    }

    /** The value of a setting, which may have the prefix {@code schema.registry.}, or null. */
    String text(String name) {
        Object value = settings.get(PREFIX + name);
        value = value == null ? settings.get(name) : value;
        return value == null ? null : value.toString();
    }

    /**
     * A client with the time-outs and with {@code schema.registry.ssl.*}. The TLS settings for brokers do not apply.
     *
     * @throws IllegalArgumentException if a setting or a key store cannot be used
     */
    RestClient client() {
        RestClient.Limits limits = new RestClient.Limits(
                timeoutMs("http.connect.timeout.ms", 10_000),
                timeoutMs("http.read.timeout.ms", 30_000),
                MAX_RESPONSE_BYTES);
        try {
            return RestClient.of(TlsConfig.withPrefix(PREFIX, settings), limits);
        } catch (ConfigException e) {
            throw new IllegalArgumentException("Check " + PREFIX + "ssl.*: " + e.getMessage(), e);
        }
    }

    private int timeoutMs(String name, int otherwise) {
        String value = text(name);
        try {
            return value == null ? otherwise : Integer.parseInt(value.trim());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + "=" + value + " is not a number of milliseconds");
        }
    }
}
