package io.barnabas.metadata;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Kafka's encoding of names in znodes: URL encoding with {@code %20} for a space and {@code %2A} for a star. */
public final class Sanitizer {
    private Sanitizer() {}

    public static String sanitize(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }

    /**
     * Decodes a name.
     *
     * @throws IllegalArgumentException if a percent sign is not followed by two hexadecimal digits
     */
    public static String desanitize(String sanitized) {
        return URLDecoder.decode(sanitized, StandardCharsets.UTF_8);
    }
}
