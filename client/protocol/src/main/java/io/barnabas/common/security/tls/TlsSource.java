package io.barnabas.common.security.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings and the versions of the files from which a {@link TlsContext} is read. While they stay equal, there is nothing new to read.
 *
 * @param keyFile the version of the key store's file
 * @param trustFile the version of the trust store's file
 */
record TlsSource(TlsConfig config, String keyFile, String trustFile) {
    /** Looks at the files. Call it before they are read, so that a change during the read is noticed later. */
    static TlsSource of(TlsConfig config) {
        return new TlsSource(config, version(config.keyStore()), version(config.trustStore()));
    }

    /** This source with the key store of another one. */
    TlsSource withKeysOf(TlsSource other) {
        return new TlsSource(config.withKeyStore(other.config.keyStore()), other.keyFile, trustFile);
    }

    /** Returns the stores whose files or settings are not those of an earlier source. */
    List<StoreConfig> storesChangedSince(TlsSource earlier) {
        List<StoreConfig> changed = new ArrayList<>();
        if (!keyFile.equals(earlier.keyFile) || !config.keyStore().equals(earlier.config.keyStore())) {
            changed.add(config.keyStore());
        }
        if (!trustFile.equals(earlier.trustFile) || !config.trustStore().equals(earlier.config.trustStore())) {
            changed.add(config.trustStore());
        }
        return changed;
    }

    /** The version includes the real path, because Kubernetes replaces files by switching a symbolic link. */
    private static String version(StoreConfig store) {
        if (store.location() == null) {
            return "";
        }
        try {
            Path file = Path.of(store.location());
            return file.toRealPath() + " " + Files.getLastModifiedTime(file) + " " + Files.size(file);
        } catch (IOException | InvalidPathException e) {
            // The attempt to read the file reports the reason.
            return "absent";
        }
    }
}
