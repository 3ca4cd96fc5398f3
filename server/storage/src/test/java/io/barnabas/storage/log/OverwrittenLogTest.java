package io.barnabas.storage.log;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.storage.log.checkpoint.PartitionMetadataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator copies a backup over the present files, so the newer ones stay. */
class OverwrittenLogTest {
    private static final Uuid TOPIC_ID = new Uuid(7, 7);
    private static final ErasureMark MARK = new ErasureMark(1, Set.of());
    private static final KeyHashes ALICE =
            KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("alice".getBytes(UTF_8)));

    private final Map<Path, byte[]> backup = new HashMap<>();
    private RewrittenLogs logs;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new RewrittenLogs(root).start();
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private void backUp() throws IOException {
        logs.log().assignTopicId(TOPIC_ID);
        logs.append(7, "alice", "bob");
        logs.close();
        try (Stream<Path> all = Files.walk(logs.root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                backup.put(file, Files.readAllBytes(file));
            }
        }
        logs.start().append(7, "alice", "bob");
    }

    private void eraseAlice() throws IOException {
        logs.rewriter.erase(logs.log(), ALICE, Long.MAX_VALUE, () -> false, count -> {});
        logs.log().repair().updateErasureMark(none -> MARK);
    }

    private void restore() throws IOException {
        logs.close();
        for (Map.Entry<Path, byte[]> file : backup.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
        logs.start();
    }

    private ErasureMark markAfterAKill() throws IOException {
        return logs.kill().start().log().repair().erasureMark();
    }

    private Path metadataFile() {
        return logs.log().directory().resolve(PartitionMetadataFile.NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDropTheNewerMarkUntilTheLogGetsAnother(boolean encrypted) throws IOException {
        // Given
        logs.encrypt(encrypted);
        backUp();
        eraseAlice();
        assertEquals(MARK, markAfterAKill());

        // When
        restore();

        // Then
        assertTrue(logs.records().contains("0:alice"));
        assertEquals(ErasureMark.NONE, logs.log().repair().erasureMark());
        assertFalse(Files.exists(logs.log().directory().resolve(ErasureMark.NAME)));
        eraseAlice();
        assertEquals(MARK, markAfterAKill());
        logs.append(1, "carol");
        assertEquals(
                List.of("27:bob", "28:carol"),
                logs.records().stream()
                        .dropWhile(each -> !each.startsWith("27:"))
                        .toList());
        assertFalse(logs.records().toString().contains("alice"));
    }

    @Test
    void shouldKeepTheLogOfflineIfAnOlderKeyHasReplacedTheNewer() throws IOException {
        // Given
        logs.encrypt(true);
        backUp();
        logs.rotate();
        logs.log().encryption().updateKey();
        logs.append(7, "bob");

        // When
        restore();

        // Then
        assertTrue(logs.manager.loading().postponed().get(TP).contains("is encrypted with another key"));
        assertFalse(logs.manager.areAllOffline());
    }

    @Test
    void shouldKeepTheMarkWhenTheTopicIdIsWrittenLaterOrAgain() throws IOException {
        eraseAlice();
        logs.log().assignTopicId(TOPIC_ID);
        assertEquals(MARK, markAfterAKill());

        Files.delete(metadataFile());
        logs.log().repair().check();
        assertEquals(MARK, markAfterAKill());

        Files.delete(metadataFile());
        assertEquals(MARK, markAfterAKill());
        logs.log().assignTopicId(new Uuid(8, 8));
        assertEquals(MARK, markAfterAKill());
    }

    @Test
    void shouldLeaveTheTopicIdReadableForApacheKafka() throws IOException {
        logs.log().assignTopicId(TOPIC_ID);

        eraseAlice();

        var file = new org.apache.kafka.storage.internals.checkpoint.PartitionMetadataFile(
                metadataFile().toFile(), new LogDirFailureChannel(1));
        assertEquals(TOPIC_ID.toString(), file.read().topicId().toString());
    }
}
