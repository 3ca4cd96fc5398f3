package io.barnabas.common.security.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The credential that a server stores instead of a password. The password cannot be computed from it. It is still a
 * secret, because an attacker who has it can impersonate the server.
 *
 * @param iterations rounds of the hash that a client computes for each login
 */
public record ScramCredential(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
    /** The credential of a password. */
    public static ScramCredential ofPassword(ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        byte[] salted = new ScramFormulas(mechanism).hi(password.getBytes(UTF_8), salt, iterations);
        return ofSaltedPassword(mechanism, salted, salt, iterations);
    }

    /** The credential of a password that the client has salted already, as AlterUserScramCredentials sends it. */
    public static ScramCredential ofSaltedPassword(
            ScramMechanism mechanism, byte[] saltedPassword, byte[] salt, int iterations) {
        ScramFormulas formulas = new ScramFormulas(mechanism);
        return new ScramCredential(
                salt,
                formulas.hash(formulas.clientKey(saltedPassword)),
                formulas.serverKey(saltedPassword),
                iterations);
    }

    /** The salted password, which AlterUserScramCredentials carries. */
    public static byte[] saltPassword(ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        return new ScramFormulas(mechanism).hi(password.getBytes(UTF_8), salt, iterations);
    }

    /**
     * Reads the text that {@link #encode} writes.
     *
     * @throws IllegalArgumentException if a field is missing or invalid; the message contains no secret
     */
    public static ScramCredential decode(String text) {
        Map<String, String> fields = new HashMap<>();
        for (String field : text.split(",")) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(field.substring(0, equals).trim(), field.substring(equals + 1));
            }
        }
        if (!fields.keySet().equals(Set.of("salt", "stored_key", "server_key", "iterations"))) {
            throw new IllegalArgumentException("A SCRAM credential needs salt, stored_key, server_key and iterations");
        }
        try {
            Base64.Decoder base64 = Base64.getDecoder();
            return new ScramCredential(
                    base64.decode(fields.get("salt")),
                    base64.decode(fields.get("stored_key")),
                    base64.decode(fields.get("server_key")),
                    Integer.parseInt(fields.get("iterations")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("A SCRAM credential has a field that cannot be decoded");
        }
    }

    /** The text in the znodes of users, with Apache's order of fields. */
    public String encode() {
        Base64.Encoder base64 = Base64.getEncoder();
        return "salt=" + base64.encodeToString(salt) + ",stored_key=" + base64.encodeToString(storedKey)
                + ",server_key=" + base64.encodeToString(serverKey) + ",iterations=" + iterations;
    }

    /** Formats the credential without its keys. */
    @Override
    public String toString() {
        return "ScramCredential[iterations=" + iterations + "]";
    }
}
