package io.barnabas.feature.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.config.Password;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key that signs delegation tokens. All brokers of a cluster have the same. */
final class TokenKey {
    private static final String ALGORITHM = "HmacSHA512";

    private final SecretKeySpec key;

    TokenKey(Password secret) {
        this.key = new SecretKeySpec(secret.value().getBytes(UTF_8), ALGORITHM);
    }

    byte[] hmac(String tokenId) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac.doFinal(tokenId.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + ALGORITHM, e);
        }
    }
}
