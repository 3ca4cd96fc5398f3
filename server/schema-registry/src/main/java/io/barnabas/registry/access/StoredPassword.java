package io.barnabas.registry.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.config.ConfigException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A password in one of the forms that Jetty's files of users have. */
final class StoredPassword {
    private static final String MD5 = "MD5:";
    private static final String OBFUSCATED = "OBF:";
    private static final String CRYPT = "CRYPT:";
    private static final int GROUP = 4;
    private static final int RADIX = 36;

    private final boolean isHashed;
    private final byte[] bytes;

    /**
     * Parses a password: in clear text, or with the prefix {@code MD5:} or {@code OBF:}.
     *
     * @throws ConfigException if it is in a form that this registry cannot check
     */
    StoredPassword(String user, String text) {
        isHashed = text.startsWith(MD5);
        try {
            if (isHashed) {
                bytes = HexFormat.of().parseHex(text.substring(MD5.length()));
            } else if (text.startsWith(OBFUSCATED)) {
                bytes = clear(text.substring(OBFUSCATED.length()));
            } else {
                bytes = text.getBytes(UTF_8);
            }
        } catch (IllegalArgumentException e) {
            throw new ConfigException("The password of user " + user + " is damaged");
        }
        if (text.startsWith(CRYPT)) {
            throw new ConfigException("The password of user " + user
                    + " is in the form CRYPT, which is not supported. Use MD5 or the clear text.");
        }
    }

    /**
     * Decodes an obfuscated password. Each character is a group of four digits to the base 36. A group with U holds a byte that is not
     * ASCII.
     */
    private static byte[] clear(String groups) {
        byte[] clear = new byte[(groups.length() + GROUP - 1) / GROUP];
        int count = 0;
        for (int i = 0; i < groups.length(); i += GROUP) {
            boolean isWide = groups.charAt(i) == 'U';
            i += isWide ? 1 : 0;
            if (i + GROUP > groups.length()) {
                throw new IllegalArgumentException("Incomplete");
            }
            int value = Integer.parseInt(groups.substring(i, i + GROUP), RADIX);
            int high = value / 256;
            int low = value % 256;
            clear[count++] = (byte) (isWide ? high : (high + low - 254) / 2);
        }
        return new String(clear, 0, count, ISO_8859_1).getBytes(ISO_8859_1);
    }

    /** Whether this is the password. The check takes the same time for every wrong one. */
    boolean matches(String password) {
        byte[] given = password.getBytes(UTF_8);
        return MessageDigest.isEqual(bytes, isHashed ? md5(given) : given);
    }

    private static byte[] md5(byte[] bytes) {
        try {
            return MessageDigest.getInstance("MD5").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("The JDK does not support MD5", e);
        }
    }
}
