package io.barnabas.common.security.oauthbearer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Durations;
import io.barnabas.common.TextFiles;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.rest.RestClient;
import io.barnabas.common.security.jaas.JaasEntry;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Map;

/** Chooses the source of tokens from a client's settings. */
final class TokenSources {
    private static final String URL_SETTING = "sasl.oauthbearer.token.endpoint.url";
    private static final int DEFAULT_TIMEOUT_MS = 10_000;

    private TokenSources() {}

    static TokenSource of(JaasEntry entry, Map<String, Object> settings) {
        String url = (String) settings.get(URL_SETTING);
        if (url != null) {
            return ofUrl(checked(url), entry, settings);
        }
        if (entry.options().keySet().stream().noneMatch(option -> option.startsWith(UnsecuredTokens.PREFIX))) {
            throw new ConfigException("OAUTHBEARER needs " + URL_SETTING + ": a server that issues tokens, or a file:"
                    + " URL with a token");
        }
        try {
            return new UnsecuredTokens(entry.options(), Time.SYSTEM);
        } catch (NumberFormatException e) {
            throw new ConfigException("An option of " + entry.loginModule() + " is not a number: " + e.getMessage());
        }
    }

    private static URL checked(String url) {
        IdentityProvider.throwIfNotAllowed(URL_SETTING, url);
        try {
            return new URL(url);
        } catch (MalformedURLException e) {
            throw ConfigException.invalidValue(URL_SETTING, url, "it is no URL: " + e.getMessage());
        }
    }

    private static TokenSource ofUrl(URL url, JaasEntry entry, Map<String, Object> settings) {
        switch (url.getProtocol()) {
            case "file":
                Path file = Path.of(URI.create(url.toString()));
                // Read each time, because another process replaces the token before it expires.
                return () -> TextFiles.read(file, UTF_8).trim();
            case "http", "https":
                return new TokenEndpoint(
                        url,
                        authorization(entry, settings),
                        entry.required("clientSecret"),
                        body(entry),
                        IdentityProvider.sockets(entry),
                        limits(settings));
            default:
                throw ConfigException.invalidValue(URL_SETTING, url, "it starts with http:, https: or file:");
        }
    }

    private static String authorization(JaasEntry entry, Map<String, Object> settings) {
        String id = entry.required("clientId");
        String secret = entry.required("clientSecret");
        boolean encoded = Boolean.TRUE.equals(settings.get("sasl.oauthbearer.header.urlencode"));
        return RestClient.basic(
                encoded ? URLEncoder.encode(id, UTF_8) + ":" + URLEncoder.encode(secret, UTF_8) : id + ":" + secret);
    }

    private static String body(JaasEntry entry) {
        String scope = entry.option("scope");
        String grant = "grant_type=client_credentials";
        return scope == null || scope.isBlank() ? grant : grant + "&scope=" + URLEncoder.encode(scope.trim(), UTF_8);
    }

    private static TokenEndpoint.Limits limits(Map<String, Object> settings) {
        return new TokenEndpoint.Limits(
                timeoutMs(settings, "sasl.login.connect.timeout.ms"),
                timeoutMs(settings, "sasl.login.read.timeout.ms"),
                Durations.bounded((Long) settings.get("sasl.login.retry.backoff.ms")),
                Durations.bounded((Long) settings.get("sasl.login.retry.backoff.max.ms")));
    }

    private static int timeoutMs(Map<String, Object> settings, String key) {
        Integer timeoutMs = (Integer) settings.get(key);
        return timeoutMs == null ? DEFAULT_TIMEOUT_MS : timeoutMs;
    }
}
