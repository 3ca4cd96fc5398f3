package io.barnabas.tools.topicbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tools.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownTopicsTest {
    @TempDir
    Path folder;

    @Test
    void shouldKnowAllTopicsIfTheLastRunHasVersion1() throws Exception {
        Backups backups = new Backups(folder);
        backups.run(100, new FakeLog());
        backups.run(200, Map.of("other", List.of(new FakeLog())));

        assertEquals(Set.of("orders", "other"), new KnownTopics(backups.runs).names());
    }

    @Test
    void shouldPassOnATopicAndItsEncryptionUntilARunSelectsItAndFindsItDeleted() throws Exception {
        // Given a run that has skipped the topic, and one that has not selected it
        Backups backups = new Backups(folder);
        backups.cut = new Run.Cut(null, Set.of());
        backups.run(100, new FakeLog());
        backups.run(200, Map.of()).skipped().put("orders", Run.ENCRYPTED);
        KnownTopics known = new KnownTopics(backups.runs);
        assertEquals(List.of(), known.deleted(name -> false, Set.of()));
        backups.unselected = known.withEncryption(known.unselected(name -> false), Set.of());
        backups.run(300, Map.of());

        // When
        List<String> warnings = Problem.messages(new KnownTopics(backups.runs).deleted(name -> true, Set.of()));

        // Then
        assertEquals(Map.of("orders", true), backups.unselected);
        assertEquals(
                List.of("The topic orders was deleted, or this user may no longer see it."
                        + " Run 1-0000abcd has its last copy."),
                warnings);

        // When the run that reports this has named the topic, then no later run reports it again
        backups.unselected = Map.of();
        backups.run(400, Map.of()).skipped().put("orders", Run.NONEXISTENT);
        assertEquals(List.of(), new KnownTopics(backups.runs).deleted(name -> true, Set.of()));
    }
}
