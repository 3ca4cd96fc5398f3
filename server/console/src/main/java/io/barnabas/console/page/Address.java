package io.barnabas.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;

/** Builds the URLs of pages with their query parameters. */
public final class Address {
    private Address() {}

    /**
     * Returns a path with its query.
     *
     * @param parameters names, each followed by its value. Parameters whose value is null or empty are left out
     */
    public static String of(String path, String... parameters) {
        StringBuilder address = new StringBuilder(path);
        char separator = '?';
        for (int i = 0; i < parameters.length; i += 2) {
            String value = parameters[i + 1];
            if (value != null && !value.isEmpty()) {
                address.append(separator).append(parameters[i]).append('=').append(URLEncoder.encode(value, UTF_8));
                separator = '&';
            }
        }
        return address.toString();
    }
}
