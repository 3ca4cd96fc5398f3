package io.barnabas.simulation.disk;

import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.MasterKey;
import java.util.HexFormat;
import java.util.Optional;

/**
 * One broker's view of a master key with versions, outages and mistakes. It hides nothing, so that the checker can read encrypted files: a
 * ciphertext is the key, and a word for the secret that has wrapped it.
 */
public final class SimMasterKey implements MasterKey {
    private static final String PREFIX = "sim:v";
    private static final String OPERATORS = "operators";
    private static final int FOREIGN_VERSION = 1_000_000;

    /** The operator can take each of these back. */
    public enum Mistake {
        /** It has one key, which the operator does not keep. */
        WRONG_FILE,
        /** It lacks the newest version, unless that is the first. */
        OLD_FILE,
        /** The same names stand for other secrets, which the operator does not keep. */
        MADE_AGAIN,
        /** A token that cannot unwrap. */
        WRAP_ONLY
    }

    private int version = 1;
    private int losses;
    private int outages;
    private int refusedUnwraps;
    private Mistake mistake;

    /** The name of the operator's newest version. */
    public String newest() {
        return PREFIX + version;
    }

    public static int version(String name) {
        return Integer.parseInt(name.substring(PREFIX.length()));
    }

    public static byte[] keyIn(String ciphertext) {
        return HexFormat.of().parseHex(ciphertext.split(" ")[0]);
    }

    /** Whether one of the operator's own keys has wrapped it. */
    public static boolean isOperators(String ciphertext) {
        return ciphertext.contains(OPERATORS);
    }

    public void rotate() {
        version++;
    }

    /** All versions are lost for good, and the operator makes new ones under the same names. */
    public void lose() {
        losses++;
    }

    /** Calls fail until each outage has ended. */
    public void beginOutage() {
        outages++;
    }

    public void endOutage() {
        outages--;
    }

    public Optional<Mistake> mistake() {
        return Optional.ofNullable(mistake);
    }

    /** @param newMistake null to correct it */
    public void setMistake(Mistake newMistake) {
        mistake = newMistake;
    }

    /** How often a key could not be unwrapped during an outage. */
    public int refusedUnwraps() {
        return refusedUnwraps;
    }

    @Override
    public Wrapped wrap(byte[] key) {
        return wrap(key, PREFIX + lastVersion());
    }

    @Override
    public Wrapped wrap(byte[] key, String masterKey) {
        return new Wrapped(masterKey, HexFormat.of().formatHex(key) + secret(masterKey));
    }

    @Override
    public byte[] unwrap(Wrapped wrapped) {
        refusedUnwraps += outages > 0 ? 1 : 0;
        if (!wrapped.ciphertext().endsWith(secret(wrapped.masterKey())) || mistake == Mistake.WRAP_ONLY) {
            throw new KeyUnavailableException("The simulated master key " + wrapped.masterKey() + " does not unwrap.");
        }
        return keyIn(wrapped.ciphertext());
    }

    private int lastVersion() {
        if (mistake == Mistake.WRONG_FILE) {
            return FOREIGN_VERSION;
        }
        return mistake == Mistake.OLD_FILE ? Math.max(1, version - 1) : version;
    }

    private String secret(String masterKey) {
        if (outages > 0) {
            throw new KeyUnavailableException("The simulated master key does not answer.");
        }
        int wanted = version(masterKey);
        if (mistake == Mistake.WRONG_FILE ? wanted != FOREIGN_VERSION : wanted > lastVersion()) {
            throw new KeyUnavailableException("The simulated master key " + masterKey + " is missing.");
        }
        return mistake == Mistake.WRONG_FILE || mistake == Mistake.MADE_AGAIN ? " foreign" : " " + OPERATORS + losses;
    }
}
