package io.barnabas.storage.manager;

import io.barnabas.common.TopicPartition;
import io.barnabas.storage.encryption.Keyring;
import io.barnabas.storage.encryption.TopicKeyFile;
import io.barnabas.storage.log.KeyFiles;
import io.barnabas.storage.log.LogConfig;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.StrayDir;
import io.barnabas.storage.log.segment.LogFileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;

/** The port for keys: what encryption needs to know and to change besides the open logs. Thread-safe. */
public final class LogKeys {
    private final KeyFiles files;
    private final LogConfigs configs;
    private final LogLoading loading;
    private final SetAsideLogs strays;
    private final LogCopies copies;
    private final Runnable requestRoles;

    LogKeys(
            KeyFiles files,
            LogConfigs configs,
            LogLoading loading,
            SetAsideLogs strays,
            LogCopies copies,
            Runnable requestRoles) {
        this.files = files;
        this.configs = configs;
        this.loading = loading;
        this.strays = strays;
        this.copies = copies;
        this.requestRoles = requestRoles;
    }

    /** Sets the keyring. Call before the logs are loaded. Without it, there is no master key. */
    public void use(Keyring ring) {
        files.use(ring);
    }

    /** Whether the settings of a topic require encryption, also if it has no open log. */
    public boolean encrypts(String topic) {
        return configs.of(topic).encrypted();
    }

    /** The cluster's default for {@link LogConfig#encrypted}. */
    public boolean encryptsByDefault() {
        return configs.defaults().encrypted();
    }

    /** The logs that were not created for lack of a key, with the reasons. */
    public Map<TopicPartition, String> refused() {
        return files.refused();
    }

    /** Gives the {@link #refused} logs another chance. Call it when the master key works. */
    public void retryRefused() {
        if (files.forgetRefused()) {
            requestRoles.run();
        }
    }

    /** Whether any log directory has the mark that keeps Apache Kafka out. */
    public boolean isMarked() {
        return files.isMarked();
    }

    /** Lets Apache Kafka use the log directories again if no log needs a key any more. */
    public void unmarkIfUnused() throws IOException {
        if (files.isMarked() && loading.isComplete()) {
            // Nobody else would delete the copies that a move has left behind.
            copies.deleteLeftovers(directory -> Files.exists(directory.resolve(TopicKeyFile.NAME)));
            files.unmarkIfUnused();
        }
    }

    /** Gives a stray directory its new key after a rotation. */
    public void renew(StrayDir stray) throws IOException {
        LogDir dir = strays.dirOf(stray);
        SetAsideLogs.change(
                dir, stray.path(), () -> files.renew(dir, stray.partition().topic(), stray.path()));
    }

    /** Makes the keyring forget a deleted topic. Its stray directories stay, so a rotation may still need their keys from memory. */
    public void forget(String topic) {
        boolean hasStrays = strays.all().stream()
                .anyMatch(stray ->
                        LogFileNames.isOf(topic, stray.path().getFileName().toString()));
        files.ring().forget(topic, hasStrays);
    }
}
