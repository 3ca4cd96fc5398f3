package io.barnabas.storage.encryption;

/** Wraps the keys of topics. It may have several versions. Thread-safe; a call may block for some seconds. */
public interface MasterKey {
    /**
     * A key in the form in which it is stored. Both parts are printable ASCII without line ends.
     *
     * @param masterKey names the master key and its version for an operator, such as {@code file:3fa9c1d2} or {@code vault:kafka:v2}
     */
    record Wrapped(String masterKey, String ciphertext) {}

    /**
     * Wraps with the version that is the newest now.
     *
     * @throws KeyUnavailableException with a message that says what to check
     */
    Wrapped wrap(byte[] key);

    /**
     * Wraps with the version of this name, also if there is a newer one.
     *
     * @throws KeyUnavailableException with a message that names the master key
     */
    Wrapped wrap(byte[] key, String masterKey);

    /**
     * Returns the plaintext of a wrapped key.
     *
     * @throws KeyUnavailableException with a message that names the master key
     */
    byte[] unwrap(Wrapped wrapped);
}
