package io.barnabas.feature.encryption;

import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.MasterKeyConfig;
import io.barnabas.server.config.keys.MasterKeyConfigs;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.MasterKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The master keys of a broker. One of them has the newest key, and each serves the keys of its own names. So a broker can move from one to the other. */
public final class MasterKeys implements MasterKey {
    private final Optional<MasterKey> file;
    private final Optional<MasterKey> vault;
    private final MasterKey wrapping;

    private MasterKeys(MasterKeyConfig config) {
        file = config.keyFile().map(KeyFile::new);
        vault = config.vault().map(VaultTransit::new);
        boolean vaultWraps = config.vault().isPresent() && !config.vault().get().unwrapOnly();
        wrapping = (vaultWraps ? vault : file).orElseThrow();
    }

    /**
     * Creates the configured master keys. It reads no file and sends no request: a broker starts without its keys, and only its encrypted
     * logs stay offline.
     *
     * @return null if no master key is configured
     * @throws io.barnabas.common.config.ConfigException if the settings are incomplete or contradict each other
     */
    public static @Nullable MasterKey of(KafkaConfig config) {
        MasterKeyConfig keys = MasterKeyConfig.of(config);
        return keys.keyFile().isEmpty() && keys.vault().isEmpty() ? null : new MasterKeys(keys);
    }

    @Override
    public Wrapped wrap(byte[] key) {
        return wrapping.wrap(key);
    }

    @Override
    public Wrapped wrap(byte[] key, String masterKey) {
        return holderOf(masterKey).wrap(key, masterKey);
    }

    @Override
    public byte[] unwrap(Wrapped wrapped) {
        return holderOf(wrapped.masterKey()).unwrap(wrapped);
    }

    private MasterKey holderOf(String masterKey) {
        boolean isVaults = masterKey.startsWith(VaultTransit.PREFIX);
        String setting = (isVaults ? MasterKeyConfigs.VAULT_URL : MasterKeyConfigs.KEY_FILE).name();
        return (isVaults ? vault : file)
                .orElseThrow(() -> new KeyUnavailableException(
                        "The master key " + masterKey + " is needed, but " + setting + " is not set."));
    }
}
