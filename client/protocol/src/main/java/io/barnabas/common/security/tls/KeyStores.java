package io.barnabas.common.security.tls;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.SettingFiles;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.List;
import java.util.regex.Pattern;

/** Loads key stores and trust stores. Failures name the store, the cause and the setting, and contain no secret. */
final class KeyStores {
    private static final Pattern END = Pattern.compile("-----END [A-Z0-9 ]+-----");

    private static final String ALIAS = "kafka";

    private KeyStores() {}

    /** A store with one private key and its certificates, or null if none is configured. */
    static KeyStore keyStore(StoreConfig config) {
        config.checkKeyStore();
        return load(config, "ssl.keystore", () -> {
            String certificates = text(config);
            String key = config.privateKey() == null
                    ? certificates
                    : config.privateKey().value();
            char[] password = config.keyPasswordChars();
            PrivateKey privateKey = PemFile.privateKey(key, password);
            KeyStore store = empty();
            store.setKeyEntry(
                    ALIAS,
                    privateKey,
                    password == null ? new char[0] : password,
                    PemFile.certificates(certificates).toArray(new Certificate[0]));
            return store;
        });
    }

    /** A store with trusted certificates, or null if none is configured. */
    static KeyStore trustStore(StoreConfig config) {
        config.checkTrustStore();
        return load(config, "ssl.truststore", () -> {
            KeyStore store = empty();
            List<Certificate> certificates = PemFile.certificates(text(config));
            for (int i = 0; i < certificates.size(); i++) {
                store.setCertificateEntry(ALIAS + i, certificates.get(i));
            }
            return store;
        });
    }

    /**
     * Refuses PEM that ends inside a block, as while another process writes the file. Reading it would skip that block, which can be an
     * intermediate CA. Only a renewal checks this, because Apache Kafka starts with such a file.
     *
     * @throws ConfigException if the store is incomplete or cannot be read
     */
    static void throwIfTruncated(StoreConfig config) {
        if (!config.isPresent() || !config.isPem()) {
            return;
        }
        String name = config.location() == null ? "The PEM in the settings" : config.location();
        try {
            String text = text(config);
            String lastBlock = text.substring(Math.max(0, text.lastIndexOf("-----BEGIN")));
            if (lastBlock.startsWith("-----BEGIN") && !END.matcher(lastBlock).find()) {
                throw new ConfigException(name + " is incomplete: its last BEGIN has no END");
            }
        } catch (IOException e) {
            throw new ConfigException(name + " cannot be read: " + e);
        }
    }

    private static String text(StoreConfig config) throws IOException {
        return config.certificates() != null
                ? config.certificates().value()
                : SettingFiles.text(Path.of(config.location()));
    }

    private static KeyStore fromFile(StoreConfig config) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(config.type());
        store.load(new ByteArrayInputStream(SettingFiles.read(Path.of(config.location()))), config.passwordChars());
        return store;
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    /** Makes a store from certificates in PEM. */
    private interface PemLoading {
        KeyStore load() throws GeneralSecurityException, IOException;
    }

    private static KeyStore load(StoreConfig config, String prefix, PemLoading fromPem) {
        if (!config.isPresent()) {
            return null;
        }
        String name = config.location() == null ? "The inline certificate" : prefix + ".location=" + config.location();
        try {
            return config.isPem() ? fromPem.load() : fromFile(config);
        } catch (FileNotFoundException | NoSuchFileException e) {
            throw new ConfigException(name + " does not exist");
        } catch (FileSystemException e) {
            throw new ConfigException(name + " cannot be read: " + e);
        } catch (IOException e) {
            // The JDK's message has the first bytes of a file that is no store.
            throw new ConfigException(
                    e.getCause() instanceof UnrecoverableKeyException
                            ? prefix + ".password is wrong for " + config.location()
                            : name + " cannot be read as " + config.type() + ". Check " + prefix
                                    + ".type, which must be PEM for a text file.");
        } catch (GeneralSecurityException e) {
            throw new ConfigException(name + " cannot be used: " + e.getMessage());
        }
    }
}
