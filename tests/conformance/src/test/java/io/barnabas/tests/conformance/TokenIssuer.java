package io.barnabas.tests.conformance;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/** An identity provider: it signs tokens for OAUTHBEARER and publishes its key. */
final class TokenIssuer {
    /** The claim {@code iss} of its tokens. */
    static final String NAME = "provider";

    private static final Duration LIFETIME = Duration.ofHours(1);

    private final KeyPair keys;

    TokenIssuer() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        keys = generator.generateKeyPair();
    }

    /** The public key as a JSON Web Key Set (RFC 7517). */
    String keySet() {
        RSAPublicKey key = (RSAPublicKey) keys.getPublic();
        return "{\"keys\":[{\"kty\":\"RSA\",\"use\":\"sig\",\"alg\":\"RS256\",\"kid\":\"key\",\"n\":\""
                + number(key.getModulus()) + "\",\"e\":\"" + number(key.getPublicExponent()) + "\"}]}";
    }

    /** A JSON Web Token (RFC 7519) that is valid for an hour. */
    String token(String user, String audience) throws GeneralSecurityException {
        Instant now = Instant.now();
        return token(user, audience, now, now.plus(LIFETIME));
    }

    String token(String user, String audience, Instant issued, Instant expires) throws GeneralSecurityException {
        String content = text("{\"alg\":\"RS256\",\"kid\":\"key\"}") + "."
                + text("{\"iss\":\"" + NAME + "\",\"sub\":\"" + user + "\",\"aud\":\"" + audience + "\",\"iat\":"
                        + issued.getEpochSecond() + ",\"exp\":" + expires.getEpochSecond() + "}");
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(content.getBytes(StandardCharsets.US_ASCII));
        return content + "." + encode(signature.sign());
    }

    private static String text(String json) {
        return encode(json.getBytes(StandardCharsets.UTF_8));
    }

    private static String number(BigInteger number) {
        byte[] bytes = number.toByteArray(); // begins with a zero if the first bit is set
        int start = bytes[0] == 0 ? 1 : 0;
        return encode(Arrays.copyOfRange(bytes, start, bytes.length));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
