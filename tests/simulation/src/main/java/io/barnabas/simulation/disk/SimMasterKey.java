package io.barnabas.simulation.disk;

import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.MasterKey;
import java.util.HexFormat;

/** One broker's view of a master key with versions and outages. It hides nothing, so that the checker can read encrypted files. */
public final class SimMasterKey implements MasterKey {
    private int version = 1;
    private int outages;
    private int refusedUnwraps;

    /** The name of the newest version. */
    public String newest() {
        return "sim:v" + version;
    }

    public void rotate() {
        version++;
    }

    /** Calls fail until each outage has ended. */
    public void beginOutage() {
        outages++;
    }

    public void endOutage() {
        outages--;
    }

    /** How often a log could not be loaded. */
    public int refusedUnwraps() {
        return refusedUnwraps;
    }

    @Override
    public Wrapped wrap(byte[] key) {
        throwIfOut();
        return new Wrapped(newest(), HexFormat.of().formatHex(key));
    }

    @Override
    public byte[] unwrap(Wrapped wrapped) {
        refusedUnwraps += outages > 0 ? 1 : 0;
        throwIfOut();
        return HexFormat.of().parseHex(wrapped.ciphertext());
    }

    private void throwIfOut() {
        if (outages > 0) {
            throw new KeyUnavailableException("The simulated master key does not answer.");
        }
    }
}
