package io.barnabas.plugins.tier;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.storage.tier.RemoteSegment;
import io.barnabas.storage.tier.RemoteStore.Index;
import io.barnabas.storage.tier.StoreProbe;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata.CustomMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageManagerAdapterTest {
    private static final Uuid ID = new Uuid(1, 2);
    private static final RemoteSegment SEGMENT = new RemoteSegment(
            ID,
            new TopicPartition("t", 0),
            ID,
            0,
            9,
            0,
            1,
            0,
            List.of(new EpochEntry(0, 0)),
            4,
            null,
            RemoteSegment.State.COPY_FINISHED,
            false);

    private final ClassLoader loader = new ClassLoader(getClass().getClassLoader()) {};
    private final List<String> calls = new ArrayList<>();

    /** Keeps one segment. The setting {@code fault} names a step that goes wrong. */
    public static final class OneSegment implements RemoteStorageManager {
        private Map<String, ?> settings;
        private byte[] records = {0, 1, 2, 3};
        private byte[] epochs;

        @SuppressWarnings("unchecked")
        private void step(String name, Object detail) throws RemoteStorageException {
            assertSame(settings.get("loader"), Thread.currentThread().getContextClassLoader());
            ((List<String>) settings.get("calls")).add(name + " " + detail);
            if (name.equals(settings.get("fault"))) {
                throw new RemoteStorageException("denied", new IOException("bad key " + settings.get("s3.secret.key")));
            }
        }

        @Override
        public void configure(Map<String, ?> configs) {
            settings = configs;
            if (configs.get("invalid") instanceof String name) {
                throw new IllegalArgumentException("Invalid value " + configs.get(name));
            }
        }

        @Override
        public Optional<CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
                throws RemoteStorageException {
            step("write", segment.state());
            try {
                records = Files.readAllBytes(data.logSegment());
            } catch (IOException e) {
                throw new RemoteStorageException(e);
            }
            epochs = data.leaderEpochIndex().array();
            return Optional.of(new CustomMetadata(new byte[] {7}));
        }

        @Override
        public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) {
            throw new UnsupportedOperationException();
        }

        @Override
        public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int last)
                throws RemoteStorageException {
            step("read", start + ".." + last);
            // It ignores the end.
            return new ByteArrayInputStream(
                    records, "range".equals(settings.get("fault")) ? 0 : start, records.length) {
                @Override
                public synchronized int read(byte[] bytes, int offset, int length) {
                    assertSame(settings.get("loader"), Thread.currentThread().getContextClassLoader());
                    return super.read(bytes, offset, length);
                }
            };
        }

        @Override
        public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
            if (type != IndexType.LEADER_EPOCH) {
                throw new RemoteResourceNotFoundException("none");
            }
            return new ByteArrayInputStream(epochs);
        }

        @Override
        public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
            step("delete", segment.customMetadata().map(custom -> custom.value()[0]));
        }

        @Override
        public void close() {}
    }

    private StorageManagerAdapter store(String fault) throws Exception {
        return new StorageManagerAdapter(
                OneSegment.class.getConstructor(),
                loader,
                Map.of("fault", fault, "calls", calls, "loader", loader, "s3.secret.key", "swordfish"));
    }

    @Test
    void shouldRequestAnInclusiveRangeAndEndTheStreamThere() throws Exception {
        assertArrayEquals(new byte[] {1, 2}, store("").readLog(SEGMENT, 1, 2).readAllBytes());

        assertEquals(List.of("read 1..2"), calls);
        assertNotSame(loader, Thread.currentThread().getContextClassLoader());
    }

    @Test
    void shouldTakeOnlyAMissingTransactionIndexForAnEmptyOne() throws Exception {
        StorageManagerAdapter store = store("");

        assertEquals(-1, store.readIndex(SEGMENT, Index.TRANSACTION).read());
        assertThrows(IOException.class, () -> store.readIndex(SEGMENT, Index.PRODUCER_SNAPSHOT));
    }

    @Test
    void shouldKeepSecretsOutOfErrors() throws Exception {
        StorageManagerAdapter store = store("delete");

        IOException failure = assertThrows(IOException.class, () -> store.delete(SEGMENT));

        assertTrue(failure.getMessage().endsWith("denied, caused by java.io.IOException: bad key [hidden]"));
        assertNull(failure.getCause());
    }

    @ParameterizedTest
    @CsvSource({
        "azure.sas, swordfish",
        "hdfs.pwd, swordfish",
        "proxy.pass, swordfish",
        "header.Authorization, Bearer swordfish",
        "endpoint, https://user:swordfish@host/x",
        "endpoint, https://host/x?sig=swordfish"
    })
    void shouldKeepSecretsWithUnusualNamesOutOfErrors(String name, String value) {
        IOException failure = assertThrows(
                IOException.class,
                () -> new StorageManagerAdapter(
                        OneSegment.class.getConstructor(), loader, Map.of("invalid", name, name, value)));

        assertTrue(failure.getMessage().contains("[hidden]"), failure.getMessage());
        assertFalse(failure.getMessage().contains("swordfish"), failure.getMessage());
    }

    @Test
    void shouldPassTheProbeAndGetItsCustomMetadataBack() throws Exception {
        assertEquals(Optional.empty(), StoreProbe.run(store(""), ID, 1, 0));

        assertEquals("write COPY_SEGMENT_STARTED", calls.get(0));
        assertEquals("delete Optional[7]", calls.get(2));
    }

    @ParameterizedTest
    @CsvSource({"write, Could not write", "read, Could not read", "delete, Could not delete", "range, other bytes"})
    void shouldNameTheStepOfTheProbeThatFailsAndStillCleanUp(String fault, String expected) throws Exception {
        StoreProbe.Problem problem = StoreProbe.run(store(fault), ID, 1, 0).orElseThrow();

        assertTrue(problem.cause().contains(expected), problem.cause());
        assertFalse(problem.cure().isEmpty());
        assertTrue(calls.get(calls.size() - 1).startsWith("delete"));
    }

    @Test
    void shouldPreferThePluginsOwnClassesAndFiles(@TempDir Path folder) throws Exception {
        // Given
        String file = Uuid.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve("own.JAR")));
                InputStream original = loader.getResourceAsStream(file)) {
            jar.putNextEntry(new JarEntry(file));
            original.transferTo(jar);
        }
        Files.writeString(folder.resolve("plugin.conf"), "");
        String classPath = String.join(File.pathSeparator, "missing/*", "", folder + "/*", folder.toString());

        // When
        try (ChildFirstLoader child = new ChildFirstLoader(classPath, loader)) {
            // Then
            assertSame(child, child.loadClass(Uuid.class.getName()).getClassLoader());
            assertSame(RemoteStorageManager.class, child.loadClass(RemoteStorageManager.class.getName()));
            assertTrue(child.getResource(file).toString().contains("own.JAR"));
            assertEquals(
                    child.getResource(file).toString(),
                    Collections.list(child.getResources(file)).get(0).toString());
            assertTrue(child.getResource("plugin.conf").toString().startsWith("file:"));
        }
    }
}
