package io.barnabas.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.Password;
import io.barnabas.server.config.keys.SecurityConfigs;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts secrets in the format of Apache Kafka's dynamic settings (KIP-226). The key is derived from another secret. The
 * text contains the algorithms and their parameters, so that they can be changed without losing what is stored.
 */
final class PasswordEncoder {
    private static final String KEY_FACTORY = "keyFactoryAlgorithm";
    private static final String CIPHER = "cipherAlgorithm";
    private static final String KEY_LENGTH = "keyLength";
    private static final String ITERATIONS = "iterations";
    private static final String SALT = "salt";
    private static final String VECTOR = "initializationVector";
    private static final String TAG_LENGTH = "authenticationTagLength";
    private static final String PASSWORD_LENGTH = "passwordLength";
    private static final String ENCRYPTED = "encryptedPassword";

    private static final String GCM = "AES/GCM/";
    private static final int SALT_BYTES = 256;

    private final Password secret;
    private final String keyFactoryAlgorithm;
    private final String cipherAlgorithm;
    private final int keyLength;
    private final int iterations;
    private final SecureRandom random = new SecureRandom();

    /**
     * Creates an encoder with the algorithms in {@code password.encoder.*}.
     *
     * @param settings the settings as in server.properties
     */
    PasswordEncoder(Password secret, Map<String, String> settings) {
        this.secret = secret;
        this.keyFactoryAlgorithm = SecurityConfigs.PASSWORD_ENCODER_KEYFACTORY_ALGORITHM.valueIn(settings);
        this.cipherAlgorithm = SecurityConfigs.PASSWORD_ENCODER_CIPHER_ALGORITHM.valueIn(settings);
        this.keyLength = SecurityConfigs.PASSWORD_ENCODER_KEY_LENGTH.valueIn(settings);
        this.iterations = SecurityConfigs.PASSWORD_ENCODER_ITERATIONS.valueIn(settings);
    }

    /**
     * Encrypts a secret. This takes milliseconds, because the derivation of the key is slow on purpose.
     *
     * @throws ConfigException if the JVM does not have the algorithms
     */
    String encode(String password) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        try {
            SecretKeyFactory keyFactory = keyFactory(keyFactoryAlgorithm);
            Cipher cipher = Cipher.getInstance(cipherAlgorithm);
            cipher.init(Cipher.ENCRYPT_MODE, key(keyFactory, cipherAlgorithm, keyLength, salt, iterations));
            byte[] encrypted = cipher.doFinal(password.getBytes(UTF_8));
            Map<String, String> fields = parameters(cipher.getParameters());
            fields.put(KEY_LENGTH, Integer.toString(keyLength));
            fields.put(SALT, base64(salt));
            fields.put(KEY_FACTORY, keyFactory.getAlgorithm());
            fields.put(CIPHER, cipherAlgorithm);
            fields.put(ITERATIONS, Integer.toString(iterations));
            fields.put(PASSWORD_LENGTH, Integer.toString(password.length()));
            fields.put(ENCRYPTED, base64(encrypted));
            StringJoiner text = new StringJoiner(",");
            fields.forEach((name, value) -> text.add(name + ":" + value));
            return text.toString();
        } catch (GeneralSecurityException e) {
            throw new ConfigException("The algorithms in password.encoder.* cannot be used: " + e.getMessage());
        }
    }

    /**
     * Decrypts a secret. This takes milliseconds.
     *
     * @throws ConfigException if the text is damaged or was encrypted with another secret; the message contains neither
     */
    String decode(String encoded) {
        Map<String, String> fields = new HashMap<>();
        for (String field : encoded.split(",")) {
            int colon = field.indexOf(':');
            fields.put(
                    field.substring(0, Math.max(0, colon)).trim(),
                    field.substring(colon + 1).trim());
        }
        String password;
        try {
            String algorithm = fields.getOrDefault(CIPHER, "");
            Cipher cipher = Cipher.getInstance(algorithm);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    key(
                            keyFactory(fields.get(KEY_FACTORY)),
                            algorithm,
                            number(fields, KEY_LENGTH),
                            bytes(fields, SALT),
                            number(fields, ITERATIONS)),
                    parameters(algorithm, fields));
            byte[] decrypted = cipher.doFinal(bytes(fields, ENCRYPTED));
            // With a wrong key, one of 256 texts has a valid padding. A strict decoder notices nearly all of them.
            password = UTF_8.newDecoder().decode(ByteBuffer.wrap(decrypted)).toString();
        } catch (GeneralSecurityException | CharacterCodingException | IllegalArgumentException e) {
            throw undecodable();
        }
        if (password.length() != number(fields, PASSWORD_LENGTH)) {
            throw undecodable();
        }
        return password;
    }

    private static ConfigException undecodable() {
        return new ConfigException(
                "it cannot be decrypted with password.encoder.secret. Was it stored with another secret?");
    }

    private static SecretKeyFactory keyFactory(String algorithm) throws NoSuchAlgorithmException {
        return SecretKeyFactory.getInstance(algorithm == null ? "PBKDF2WithHmacSHA512" : algorithm);
    }

    private SecretKeySpec key(SecretKeyFactory factory, String cipher, int length, byte[] salt, int rounds)
            throws GeneralSecurityException {
        PBEKeySpec spec = new PBEKeySpec(secret.value().toCharArray(), salt, rounds, length);
        int slash = cipher.indexOf('/');
        return new SecretKeySpec(
                factory.generateSecret(spec).getEncoded(), slash < 0 ? cipher : cipher.substring(0, slash));
    }

    private Map<String, String> parameters(AlgorithmParameters parameters) throws GeneralSecurityException {
        Map<String, String> fields = new LinkedHashMap<>();
        if (cipherAlgorithm.startsWith(GCM)) {
            GCMParameterSpec spec = parameters.getParameterSpec(GCMParameterSpec.class);
            fields.put(VECTOR, base64(spec.getIV()));
            fields.put(TAG_LENGTH, Integer.toString(spec.getTLen()));
        } else {
            fields.put(
                    VECTOR,
                    base64(parameters.getParameterSpec(IvParameterSpec.class).getIV()));
        }
        return fields;
    }

    private static AlgorithmParameterSpec parameters(String cipher, Map<String, String> fields) {
        return cipher.startsWith(GCM)
                ? new GCMParameterSpec(number(fields, TAG_LENGTH), bytes(fields, VECTOR))
                : new IvParameterSpec(bytes(fields, VECTOR));
    }

    private static int number(Map<String, String> fields, String name) {
        return Integer.parseInt(fields.getOrDefault(name, ""));
    }

    private static byte[] bytes(Map<String, String> fields, String name) {
        return Base64.getDecoder().decode(fields.getOrDefault(name, ""));
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
