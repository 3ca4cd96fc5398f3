package io.barnabas.storage.encryption;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;

/** A master key with numbered versions, which a test can take away. */
public final class FakeMasterKey implements MasterKey {
    private final Random random = new Random(1);
    public final Map<String, byte[]> versions = new HashMap<>();
    private int newest;
    public boolean available = true;
    public boolean unwraps = true;

    public FakeMasterKey() {
        rotate();
    }

    public void rotate() {
        newest++;
        makeAgain();
    }

    public void removeNewest() {
        versions.remove("test:" + newest--);
    }

    /** Gives the newest version another secret. */
    public void makeAgain() {
        versions.put("test:" + newest, KeyWrap.newKey(random));
    }

    @Override
    public Wrapped wrap(byte[] key) {
        return wrap(key, "test:" + newest);
    }

    @Override
    public Wrapped wrap(byte[] key, String name) {
        return new Wrapped(name, HexFormat.of().formatHex(KeyWrap.wrap(version(name), key, random)));
    }

    @Override
    public byte[] unwrap(Wrapped wrapped) {
        return KeyWrap.unwrap(version(wrapped.masterKey()), HexFormat.of().parseHex(wrapped.ciphertext()))
                .filter(key -> unwraps)
                .orElseThrow(() -> new KeyUnavailableException(wrapped.masterKey() + " does not unwrap."));
    }

    private byte[] version(String name) {
        if (!available || !versions.containsKey(name)) {
            throw new KeyUnavailableException(name + " is away.");
        }
        return versions.get(name);
    }
}
