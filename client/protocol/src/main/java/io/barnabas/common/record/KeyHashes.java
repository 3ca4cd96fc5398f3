package io.barnabas.common.record;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Record keys that are known only by their keyed hashes: the first 16 bytes of HMAC-SHA256 (RFC 2104). Immutable. */
public final class KeyHashes {
    /** The length of a secret. */
    public static final int SECRET_BYTES = 32;
    /** The most keys of one request. So many hashes fit into one znode, with room to spare. */
    public static final int MAX_KEYS = 10_000;

    private static final int HASH_BYTES = 16;
    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] secret;
    private final byte[] hashes;

    /**
     * Creates the set from hashes that were made with this secret.
     *
     * @param hashes one after the other
     * @throws IllegalArgumentException if a length is wrong
     */
    public KeyHashes(byte[] secret, byte[] hashes) {
        if (secret.length != SECRET_BYTES || hashes.length % HASH_BYTES != 0) {
            throw new IllegalArgumentException(
                    "A secret has " + SECRET_BYTES + " bytes, and a hash " + HASH_BYTES + ".");
        }
        if (hashes.length == 0 || hashes.length > MAX_KEYS * HASH_BYTES) {
            throw new IllegalArgumentException("A request has 1 to " + MAX_KEYS + " keys.");
        }
        this.secret = secret.clone();
        this.hashes = hashes.clone();
    }

    /**
     * Hashes these keys with the secret.
     *
     * @param secret random, and used only once
     * @throws IllegalArgumentException if there are no keys, or too many
     */
    public static KeyHashes of(byte[] secret, Collection<byte[]> keys) {
        Mac mac = mac(secret);
        ByteBuffer hashes = ByteBuffer.allocate(keys.size() * HASH_BYTES);
        keys.forEach(key -> hashes.put(mac.doFinal(key), 0, HASH_BYTES));
        return new KeyHashes(secret, hashes.array());
    }

    public byte[] secret() {
        return secret.clone();
    }

    public byte[] hashes() {
        return hashes.clone();
    }

    /** The number of keys. */
    public int size() {
        return hashes.length / HASH_BYTES;
    }

    public Matcher newMatcher() {
        return new Matcher(mac(secret), hashes);
    }

    /** Gets a key in parts, and tells whether it is one of the keys. For one thread. */
    public static final class Matcher implements Consumer<ByteBuffer> {
        private final Map<ByteBuffer, Integer> known = new HashMap<>();
        private final Mac mac;

        private Matcher(Mac mac, byte[] hashes) {
            this.mac = mac;
            for (int at = 0; at < hashes.length; at += HASH_BYTES) {
                known.put(ByteBuffer.wrap(hashes, at, HASH_BYTES), at / HASH_BYTES);
            }
        }

        @Override
        public void accept(ByteBuffer part) {
            mac.update(part);
        }

        /** Ends the key, and returns its place among the keys, from 0, or -1 if it is none of them. */
        public int match() {
            return known.getOrDefault(ByteBuffer.wrap(mac.doFinal(), 0, HASH_BYTES), -1);
        }

        /** Forgets the parts of an incomplete key. */
        public void reset() {
            mac.reset();
        }
    }

    private static Mac mac(byte[] secret) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + ALGORITHM, e);
        }
    }
}
