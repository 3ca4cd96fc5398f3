package io.barnabas.storage.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Wraps one AES-256 key with another, by AES-GCM: a random nonce of 12 bytes, the ciphertext, and a tag of 16 bytes. */
public final class KeyWrap {
    /** The length of every key. */
    public static final int KEY_BYTES = 32;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    static final int WRAPPED_BYTES = NONCE_BYTES + KEY_BYTES + TAG_BYTES;

    private KeyWrap() {}

    /**
     * Generates a random AES-256 key.
     *
     * @param random a {@link java.security.SecureRandom}, except in tests
     */
    public static byte[] newKey(Random random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return key;
    }

    public static byte[] wrap(byte[] outer, byte[] key, Random random) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            return ByteBuffer.allocate(WRAPPED_BYTES)
                    .put(nonce)
                    .put(cipher(Cipher.ENCRYPT_MODE, outer, nonce).doFinal(key))
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has AES-GCM", e);
        }
    }

    /** Unwraps a key. Returns empty if another key has wrapped it, or if it was changed. */
    public static Optional<byte[]> unwrap(byte[] outer, byte[] wrapped) {
        if (wrapped.length != WRAPPED_BYTES) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, outer, wrapped)
                    .doFinal(wrapped, NONCE_BYTES, WRAPPED_BYTES - NONCE_BYTES));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has AES-GCM", e);
        }
    }

    /** Unwraps a key that is given in Base64. Returns empty if that fails. */
    public static Optional<byte[]> unwrap(byte[] outer, String base64) {
        try {
            return unwrap(outer, Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(key, "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce, 0, NONCE_BYTES));
        return cipher;
    }
}
