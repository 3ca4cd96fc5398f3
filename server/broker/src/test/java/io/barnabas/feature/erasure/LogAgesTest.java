package io.barnabas.feature.erasure;

import static io.barnabas.storage.log.RewrittenLogs.TP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Uuid;
import io.barnabas.coordination.ErasureStore.Progress;
import io.barnabas.metadata.Erasure;
import io.barnabas.metadata.FinishedErasures;
import io.barnabas.storage.log.RewrittenLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The age of one log, while its topic's erasures begin and finish. */
class LogAgesTest {
    private static final Uuid TOPIC_ID = new Uuid(7, 7);

    private final Map<Integer, Progress> open = new TreeMap<>();
    private FinishedErasures finished = FinishedErasures.NONE;
    private RewrittenLogs logs;
    private LogAges ages;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        logs = new RewrittenLogs(root).start();
        logs.log().assignTopicId(TOPIC_ID);
        ages = new LogAges(logs.manager);
    }

    @AfterEach
    void close() {
        logs.close();
    }

    private static Erasure.Topic topic(Uuid id, int partitions) {
        return new Erasure.Topic(TP.topic(), id, Collections.nCopies(partitions, 1L));
    }

    private void read() {
        ages.update(List.copyOf(open.values()), Map.of(TP.topic(), finished));
    }

    private void begin(int erasure, boolean confirmedByAll) {
        Erasure request = new Erasure(
                new Uuid(1, erasure), "User:a", "", 1, List.of(topic(TOPIC_ID, 1)), Erasure.State.OPEN, 0, -1);
        var replicas = new TreeMap<>(Map.of(TP, confirmedByAll ? List.<Integer>of() : List.of(1)));
        open.put(erasure, new Progress(request, new TreeMap<>(), replicas, Map.of(), Map.of()));
        read();
    }

    private void confirm(int erasure) throws IOException {
        begin(erasure, false);
        ages.onErased(logs.log(), new Uuid(1, erasure));
    }

    /** The broker does not learn of it. */
    private void finish(int erasure) {
        open.remove(erasure);
        finished = finished.with(new Uuid(1, erasure), topic(TOPIC_ID, 1));
    }

    private void getRoleAndRecords() throws IOException {
        assertFalse(ages.isOutdated(logs.log()));
        logs.append(1, "alice");
    }

    private boolean isOutdatedAfterARestart() throws IOException {
        logs.close();
        ages = new LogAges(logs.start().manager);
        read();
        return ages.isOutdated(logs.log());
    }

    private Path markFile() {
        return logs.log().directory().resolve("erasure.mark");
    }

    @Test
    void shouldWriteNoMarkInATopicWithoutErasures() throws IOException {
        getRoleAndRecords();

        assertFalse(Files.exists(markFile()));
        assertFalse(isOutdatedAfterARestart());
    }

    @Test
    void shouldNoticeAMissedErasureAlsoAfterLaterOnesUntilTheLogIsAccepted() throws IOException {
        getRoleAndRecords();
        finish(1);
        assertTrue(isOutdatedAfterARestart());

        confirm(2);
        finish(2);
        confirm(3);
        assertTrue(isOutdatedAfterARestart());

        ages.accept(logs.log());
        finish(3);
        assertFalse(isOutdatedAfterARestart());
    }

    @Test
    void shouldNoticeAnErasureThatALaterOneHasOvertaken() throws IOException {
        // Given a backup with only the second erasure
        getRoleAndRecords();
        begin(1, false);
        confirm(2);
        finish(2);
        byte[] backup = Files.readAllBytes(markFile());
        confirm(1);
        finish(1);
        assertFalse(isOutdatedAfterARestart());

        // When
        Files.write(markFile(), backup);

        // Then
        assertTrue(isOutdatedAfterARestart());
    }

    @Test
    void shouldKeepASmallMarkThroughManyErasuresAndOneThatStaysOpen() throws IOException {
        getRoleAndRecords();
        confirm(100);
        for (int erasure = 1; erasure <= 25; erasure++) {
            confirm(erasure);
            finish(erasure);
        }
        finish(100);

        assertFalse(isOutdatedAfterARestart());
        assertEquals(2, logs.log().repair().erasureMark().further().size());
    }

    @Test
    void shouldTrustALogThatWasCreatedBeforeTheBrokerLearnedOfTheEnd() throws IOException {
        finish(1);
        begin(2, true);
        // A replica was added after the end, and the broker has read only that.
        begin(2, false);
        finish(2);

        getRoleAndRecords();

        assertFalse(isOutdatedAfterARestart());
    }

    @Test
    void shouldNotTrustANewLogThatMayHaveCopiedTheKeys() throws IOException {
        begin(1, false);
        getRoleAndRecords();

        finish(1);

        assertTrue(isOutdatedAfterARestart());
    }

    @Test
    void shouldTrustALogThatWasCreatedBetweenTheRegistrationAndTheNextRead() throws IOException {
        // Given
        int[] askedForRoles = {0};
        logs.manager.setFreeSpaceListener(() -> askedForRoles[0]++);
        finish(1);
        ages.onRegistered();
        getRoleAndRecords();

        // When
        read();

        // Then
        assertEquals(1, askedForRoles[0]);
        assertFalse(ages.isOutdated(logs.log()));
        assertFalse(isOutdatedAfterARestart());
        finish(2);
        read();
        assertTrue(ages.isOutdated(logs.log()));
    }

    @Test
    void shouldIgnoreTheErasuresOfAnEarlierTopicAndThoseBeforeItsPartitionExisted() throws IOException {
        getRoleAndRecords();

        finished = finished.with(new Uuid(1, 1), topic(new Uuid(6, 6), 1));
        assertFalse(isOutdatedAfterARestart());

        finished = finished.with(new Uuid(1, 2), topic(TOPIC_ID, TP.partition()));
        assertFalse(isOutdatedAfterARestart());
    }

    @Test
    void shouldTrustALogThatIsNewerThanZooKeeperAndNoticeWhatItMissesAfterwards() throws IOException {
        // Given
        getRoleAndRecords();
        FinishedErasures backup = finished;
        for (int erasure = 1; erasure <= 30; erasure++) {
            confirm(erasure);
            finish(erasure);
            backup = erasure == 1 ? finished : backup;
        }

        // When, then
        finished = backup;
        assertFalse(isOutdatedAfterARestart());
        confirm(31);
        finish(31);
        assertFalse(isOutdatedAfterARestart());
        finish(32);
        assertTrue(isOutdatedAfterARestart());
    }

    @Test
    void shouldWriteARemovedMarkAgainAndLoadALogWithADamagedOne() throws IOException {
        getRoleAndRecords();
        confirm(1);
        finish(1);

        Files.delete(markFile());
        assertFalse(isOutdatedAfterARestart());

        Files.writeString(markFile(), "0\nx");
        assertTrue(isOutdatedAfterARestart());
    }
}
