package io.barnabas.common.security.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Certificates and private keys in PEM. Keys have the format PKCS #8, as Kafka requires. */
final class PemFile {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "DSA", "EdDSA", "RSASSA-PSS");

    private PemFile() {}

    private record Block(String type, byte[] content) {}

    private static List<Block> blocks(String text) {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            blocks.add(new Block(
                    matcher.group(1),
                    Base64.getMimeDecoder().decode(matcher.group(2).getBytes(US_ASCII))));
        }
        return blocks;
    }

    /** All certificates, in their order. */
    static List<Certificate> certificates(String text) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Certificate> certificates = new ArrayList<>();
        for (Block block : blocks(text)) {
            if (block.type().endsWith("CERTIFICATE")) {
                certificates.add(factory.generateCertificate(new ByteArrayInputStream(block.content())));
            }
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("it has no certificate in PEM");
        }
        return certificates;
    }

    /** The private key. */
    static PrivateKey privateKey(String text, char[] password) throws GeneralSecurityException {
        for (Block block : blocks(text)) {
            if (block.type().equals("PRIVATE KEY")) {
                return key(new PKCS8EncodedKeySpec(block.content()));
            }
            if (block.type().equals("ENCRYPTED PRIVATE KEY")) {
                return key(decrypted(encrypted(block.content()), password));
            }
            if (block.type().endsWith("PRIVATE KEY")) {
                throw new GeneralSecurityException(
                        "its private key is not in the format PKCS #8; 'openssl pkcs8 -topk8' converts it");
            }
        }
        throw new GeneralSecurityException("it has no private key in PEM");
    }

    private static EncryptedPrivateKeyInfo encrypted(byte[] content) throws GeneralSecurityException {
        try {
            return new EncryptedPrivateKeyInfo(content);
        } catch (IOException e) {
            throw new GeneralSecurityException(
                    "its private key is encrypted in a way that this JDK cannot read (" + e.getMessage()
                            + "); 'openssl pkcs8 -topk8 -v2 aes-256-cbc' encrypts it with AES",
                    e);
        }
    }

    private static PKCS8EncodedKeySpec decrypted(EncryptedPrivateKeyInfo info, char[] password)
            throws GeneralSecurityException {
        if (password == null) {
            throw new GeneralSecurityException("its private key is encrypted, and ssl.key.password is not set");
        }
        // For PBES2, only the text of the parameters names the algorithm.
        String parameters = String.valueOf(info.getAlgParameters());
        String algorithm = parameters.startsWith("PBE") ? parameters : info.getAlgName();
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password)),
                info.getAlgParameters());
        try {
            return info.getKeySpec(cipher);
        } catch (InvalidKeySpecException e) {
            throw new GeneralSecurityException("ssl.key.password is wrong for its private key", e);
        }
    }

    private static PrivateKey key(PKCS8EncodedKeySpec encoded) throws GeneralSecurityException {
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException e) {
                // A key of another algorithm.
            }
        }
        throw new InvalidKeySpecException("its private key is none of " + KEY_ALGORITHMS);
    }
}
