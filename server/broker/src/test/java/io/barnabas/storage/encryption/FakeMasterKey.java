package io.barnabas.storage.encryption;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;

/** A master key with numbered versions, which a test can take away. */
public final class FakeMasterKey implements MasterKey {
    private final Random random = new Random(1);
    private final Map<String, byte[]> versions = new HashMap<>();
    private String newest = "";
    public boolean available = true;

    public FakeMasterKey() {
        rotate();
    }

    public void rotate() {
        newest = "test:" + (versions.size() + 1);
        versions.put(newest, KeyWrap.newKey(random));
    }

    @Override
    public Wrapped wrap(byte[] key) {
        return new Wrapped(newest, HexFormat.of().formatHex(KeyWrap.wrap(version(newest), key, random)));
    }

    @Override
    public byte[] unwrap(Wrapped wrapped) {
        return KeyWrap.unwrap(version(wrapped.masterKey()), HexFormat.of().parseHex(wrapped.ciphertext()))
                .orElseThrow();
    }

    private byte[] version(String name) {
        if (!available) {
            throw new KeyUnavailableException(name + " is away.");
        }
        return versions.get(name);
    }
}
