package io.barnabas.common.security.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The formulas of RFC 5802, section 3. */
public final class ScramFormulas {
    private static final byte[] FIRST_BLOCK = {0, 0, 0, 1};

    private final ScramMechanism mechanism;

    public ScramFormulas(ScramMechanism mechanism) {
        this.mechanism = mechanism;
    }

    public byte[] hash(byte[] data) {
        try {
            return MessageDigest.getInstance(mechanism.hashAlgorithm()).digest(data);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + mechanism.hashAlgorithm(), e);
        }
    }

    public byte[] hmac(byte[] key, byte[] data) {
        return mac(key).doFinal(data);
    }

    /** Hi(): the salted password. */
    public byte[] hi(byte[] password, byte[] salt, int iterations) {
        Mac mac = mac(password);
        mac.update(salt);
        byte[] block = mac.doFinal(FIRST_BLOCK);
        byte[] result = block.clone();
        for (int i = 1; i < iterations; i++) {
            block = mac.doFinal(block);
            xorInto(result, block);
        }
        return result;
    }

    public byte[] clientKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Client Key".getBytes(UTF_8));
    }

    byte[] serverKey(byte[] saltedPassword) {
        return hmac(saltedPassword, "Server Key".getBytes(UTF_8));
    }

    public static byte[] xor(byte[] first, byte[] second) {
        byte[] result = first.clone();
        xorInto(result, second);
        return result;
    }

    private static void xorInto(byte[] result, byte[] other) {
        for (int i = 0; i < result.length; i++) {
            result[i] ^= other[i];
        }
    }

    private Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(mechanism.macAlgorithm());
            // An empty key is not allowed, and HMAC pads keys with zeros anyway.
            mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, mechanism.macAlgorithm()));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + mechanism.macAlgorithm(), e);
        }
    }
}
