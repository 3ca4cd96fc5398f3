package io.barnabas.server.rest;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import io.barnabas.common.rest.RestClient;
import java.io.IOException;
import java.net.URI;
import java.util.Map;

/**
 * A server with a REST API.
 *
 * @param url the URL without user name and password, and without a slash at its end
 * @param credentials {@code user:password}, or null
 */
public record RestServer(URI url, Password credentials) {
    /** The limits of a request. The broker and its console wait only some seconds. */
    public static final RestClient.Limits LIMITS = new RestClient.Limits(1_000, 2_000, 16 << 20);

    private static final String ACCEPTED = "application/vnd.schemaregistry.v1+json, application/json";
    private static final Map<String, String> HEADERS = Map.of("Accept", ACCEPTED);
    private static final Map<String, String> BODY_HEADERS =
            Map.of("Accept", ACCEPTED, "Content-Type", "application/json");

    /**
     * Reads an address such as {@code http://localhost:8081} or {@code https://user:password@host}.
     *
     * @param setting the name of the setting, for messages
     * @throws ConfigException if it is no such address. The message does not contain it, because it can have a password
     */
    public static RestServer parse(String setting, String text) {
        URI url;
        try {
            url = URI.create(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
        } catch (IllegalArgumentException e) {
            throw invalid(setting);
        }
        boolean isHttp = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
        // Messages show the rest of the URL. An unencoded / ? or # would move a part of the password there.
        if (!isHttp
                || url.getHost() == null
                || url.getRawPath().contains("@")
                || url.getQuery() != null
                || url.getFragment() != null) {
            throw invalid(setting);
        }
        if (url.getUserInfo() == null) {
            return new RestServer(url, null);
        }
        URI bare = URI.create(url.toString().replace(url.getRawUserInfo() + "@", ""));
        return new RestServer(bare, new Password(url.getUserInfo()));
    }

    /**
     * Sends a request.
     *
     * @param path the encoded path with its query
     * @param json the body; null for none
     * @throws IOException if the server does not answer
     */
    public RestClient.Response send(RestClient client, String method, String path, byte[] json) throws IOException {
        String authorization = credentials == null ? null : RestClient.basic(credentials.value());
        return client.send(
                method, URI.create(url + path).toURL(), authorization, json == null ? HEADERS : BODY_HEADERS, json);
    }

    private static ConfigException invalid(String setting) {
        return new ConfigException(
                setting + " must be a URL such as http://host:port. Percent-encode a password in it");
    }
}
