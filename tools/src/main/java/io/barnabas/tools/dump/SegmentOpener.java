package io.barnabas.tools.dump;

import io.barnabas.feature.encryption.KeyFile;
import io.barnabas.feature.encryption.MasterKeys;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PropertiesFile;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.MasterKey;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Opens segments, and decrypts those that are encrypted. Only these need the master key, which the options name. */
final class SegmentOpener {
    private final DumpLogOptions options;
    /** By partition directory. Each one may have cost a request to Vault. */
    private final Map<Path, TopicKey> topicKeys = new HashMap<>();

    SegmentOpener(DumpLogOptions options) {
        this.options = options;
    }

    /** @throws KeyUnavailableException if the segment is encrypted, and its key is missing or wrong */
    SegmentFile open(Path segment) throws IOException {
        FileChannel file = FileChannel.open(segment);
        try {
            SegmentKey key = key(file, segment);
            return new SegmentFile(segment, key == null ? file : key.open(file));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Null for a plain segment. A partition has both kinds while it is rewritten. */
    private SegmentKey key(FileChannel file, Path segment) throws IOException {
        try {
            return SegmentKey.read(file, segment, null);
        } catch (KeyUnavailableException encrypted) {
            if (encrypted.isNewer()) {
                throw encrypted;
            }
            Path directory = segment.toAbsolutePath().getParent();
            if (!topicKeys.containsKey(directory)) {
                topicKeys.put(directory, topicKey(directory, segment));
            }
            return SegmentKey.read(file, segment, topicKeys.get(directory));
        }
    }

    /** Null if the directory has none. */
    private TopicKey topicKey(Path directory, Path segment) throws IOException {
        try {
            TopicKeyFile file = TopicKeyFile.read(directory).orElse(null);
            return file == null ? null : TopicKey.read(directory, masterKey(file.masterKey()));
        } catch (KeyUnavailableException e) {
            throw new KeyUnavailableException(segment + " is encrypted. " + e.getMessage(), e);
        }
    }

    private MasterKey masterKey(String name) {
        String needed = "It needs the master key " + name;
        if (options.keyFile != null) {
            return new KeyFile(options.keyFile);
        }
        if (options.brokerConfig == null) {
            throw new KeyUnavailableException(needed + ".");
        }
        MasterKey master = MasterKeys.of(KafkaConfig.of(PropertiesFile.read(options.brokerConfig)));
        if (master == null) {
            throw new KeyUnavailableException(needed + ", but " + options.brokerConfig + " names none.");
        }
        return master;
    }
}
