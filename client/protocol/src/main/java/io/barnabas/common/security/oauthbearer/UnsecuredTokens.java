package io.barnabas.common.security.oauthbearer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Json;
import io.barnabas.common.Time;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Makes tokens without a signature from options of the login entry. Only brokers in tests accept them (KIP-255). */
final class UnsecuredTokens implements TokenSource {
    static final String PREFIX = "unsecuredLogin";

    private static final String STRING_CLAIM = PREFIX + "StringClaim_";
    private static final String NUMBER_CLAIM = PREFIX + "NumberClaim_";
    private static final String LIST_CLAIM = PREFIX + "ListClaim_";
    private static final String LIFETIME = PREFIX + "LifetimeSeconds";
    private static final String DEFAULT_LIFETIME_SECONDS = "3600";

    private final Map<String, Object> claims = new LinkedHashMap<>();
    private final long lifetimeSeconds;
    private final Time time;

    /**
     * Reads the claims and the lifetime from the options.
     *
     * @throws NumberFormatException if an option is not the number that it should be
     */
    UnsecuredTokens(Map<String, String> options, Time time) {
        this.time = time;
        this.lifetimeSeconds = Long.parseLong(options.getOrDefault(LIFETIME, DEFAULT_LIFETIME_SECONDS));
        options.forEach((name, value) -> {
            if (name.startsWith(STRING_CLAIM)) {
                claims.put(name.substring(STRING_CLAIM.length()), value);
            } else if (name.startsWith(NUMBER_CLAIM)) {
                claims.put(name.substring(NUMBER_CLAIM.length()), Double.valueOf(value));
            } else if (name.startsWith(LIST_CLAIM)) {
                claims.put(name.substring(LIST_CLAIM.length()), list(value));
            }
        });
    }

    /** Splits a list whose first character separates the elements: {@code |read|write}. */
    private static List<String> list(String value) {
        return value.isEmpty()
                ? List.of()
                : new ArrayList<>(List.of(value.substring(1).split(Pattern.quote(value.substring(0, 1)), -1)));
    }

    @Override
    public String fetch() {
        long nowSeconds = time.milliseconds() / 1000;
        Map<String, Object> all = new LinkedHashMap<>(claims);
        all.putIfAbsent("iat", nowSeconds);
        all.putIfAbsent("exp", nowSeconds + lifetimeSeconds);
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return base64.encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(Json.bytes(all)) + ".";
    }
}
