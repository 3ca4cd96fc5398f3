package io.barnabas.plugins.tier;

import io.barnabas.common.config.UrlSecrets;
import io.barnabas.plugins.PluginLoader;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore;
import io.barnabas.storage.tier.SegmentFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentId;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentState;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager.IndexType;

/**
 * An operator's {@link RemoteStorageManager} as a {@link RemoteStore}. All of the plugin's code runs with its class loader as the context
 * class loader, also that of its streams. Its exceptions become {@link IOException}s without the values of its secret settings.
 */
final class StorageManagerAdapter implements RemoteStore, Closeable {
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)secret|pass|pwd|token|credential|signature|authorization|connection.string|jaas"
                    + "|(access|account|api|private).?key|(key|sas|auth)$");
    private static final int MAX_CAUSES = 8;

    private final ClassLoader loader;
    private final List<String> secrets;
    private final RemoteStorageManager plugin;

    /** Creates and configures the plugin. */
    StorageManagerAdapter(
            Constructor<? extends RemoteStorageManager> constructor, ClassLoader loader, Map<String, Object> settings)
            throws IOException {
        this.loader = loader;
        this.secrets = settings.entrySet().stream()
                .filter(setting -> SECRET_NAME.matcher(setting.getKey()).find())
                .map(setting -> setting.getValue().toString().strip())
                .filter(value -> !value.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        this.plugin = call(() -> {
            RemoteStorageManager created = PluginLoader.create(constructor);
            created.configure(settings);
            return created;
        });
    }

    @Override
    public ByteBuffer copy(RemoteSegment segment, SegmentFiles files) throws IOException {
        LogSegmentData data = new LogSegmentData(
                files.log(),
                files.offsetIndex(),
                files.timeIndex(),
                Optional.ofNullable(files.transactionIndex()),
                files.producerSnapshot(),
                // Plugins take the whole array of this buffer.
                ByteBuffer.wrap(bytes(files.leaderEpochs())));
        return call(() -> plugin.copyLogSegmentData(toApache(segment), data)
                .map(custom -> ByteBuffer.wrap(custom.value().clone()))
                .orElse(null));
    }

    @Override
    public InputStream readLog(RemoteSegment segment, int position, int length) throws IOException {
        int last = position + length - 1;
        return call(() -> new PluginStream(plugin.fetchLogSegment(toApache(segment), position, last), length));
    }

    @Override
    public InputStream readIndex(RemoteSegment segment, Index index) throws IOException {
        return call(() -> {
            try {
                return new PluginStream(
                        plugin.fetchIndex(toApache(segment), IndexType.valueOf(index.name())), Long.MAX_VALUE);
            } catch (RemoteResourceNotFoundException e) {
                if (index != Index.TRANSACTION) {
                    throw e;
                }
                return InputStream.nullInputStream();
            }
        });
    }

    @Override
    public void delete(RemoteSegment segment) throws IOException {
        call(() -> {
            try {
                plugin.deleteLogSegmentData(toApache(segment));
            } catch (RemoteResourceNotFoundException e) {
                // A failed copy may have left nothing.
            }
            return null;
        });
    }

    @Override
    public void close() throws IOException {
        close(plugin);
    }

    private void close(Closeable ofPlugin) throws IOException {
        call(() -> {
            ofPlugin.close();
            return null;
        });
    }

    private <T> T call(Callable<T> code) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return code.call();
        } catch (Exception | LinkageError e) {
            throw withoutSecrets(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Returns an exception with the messages of all causes, and with the stack of the last one. */
    private IOException withoutSecrets(Throwable thrown) {
        String message = thrown.toString();
        Throwable root = thrown;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
            message += message.contains(root.toString()) ? "" : ", caused by " + root;
        }
        for (String secret : secrets) {
            message = message.replace(secret, "[hidden]");
        }
        IOException failure = new IOException(UrlSecrets.hide(message));
        failure.setStackTrace(root.getStackTrace());
        return failure;
    }

    private static RemoteLogSegmentMetadata toApache(RemoteSegment segment) {
        TopicIdPartition partition = new TopicIdPartition(
                toApache(segment.topicId()),
                segment.partition().partition(),
                segment.partition().topic());
        Map<Integer, Long> epochs = new TreeMap<>();
        segment.epochs().forEach(entry -> epochs.put(entry.epoch(), entry.startOffset()));
        return new RemoteLogSegmentMetadata(
                new RemoteLogSegmentId(partition, toApache(segment.id())),
                segment.startOffset(),
                segment.endOffset(),
                segment.maxTimestampMs(),
                segment.brokerId(),
                segment.eventTimestampMs(),
                segment.sizeBytes(),
                Optional.ofNullable(segment.customMetadata()).map(custom -> new CustomMetadata(bytes(custom))),
                RemoteLogSegmentState.forId((byte) segment.state().ordinal()),
                epochs);
    }

    private static Uuid toApache(io.barnabas.common.Uuid id) {
        return new Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    /** A stream of the plugin. It ends with the requested range: Apache's broker asks for no end, so a plugin may get that wrong. */
    private final class PluginStream extends InputStream {
        private final InputStream in;
        private long remaining;

        PluginStream(InputStream in, long maxBytes) {
            this.in = Objects.requireNonNull(in, "The plugin has returned no stream");
            this.remaining = maxBytes;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (remaining == 0) {
                return length == 0 ? 0 : -1;
            }
            int count = call(() -> in.read(bytes, offset, (int) Math.min(length, remaining)));
            remaining -= Math.max(count, 0);
            return count;
        }

        @Override
        public void close() throws IOException {
            StorageManagerAdapter.this.close(in);
        }
    }
}
