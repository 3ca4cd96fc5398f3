package io.barnabas.feature.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.storage.log.RewrittenLogs;
import io.barnabas.storage.log.cleaner.LogRewrites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StrayKeysTest {
    @Test
    void shouldFollowARotationAndTheDecryptionOfTheTopic(@TempDir Path root) throws IOException {
        try (RewrittenLogs logs = new RewrittenLogs(root)) {
            // Given an encrypted tail that was set aside
            logs.encrypt(true);
            logs.start().append(3, "SECRET");
            logs.log().assignTopicId(new Uuid(1, 2));
            logs.log().doubtTail();
            logs.log().setAsideFrom(0);
            StrayKeys strays = new StrayKeys(
                    new LogRewrites(logs.manager, logs.rewriter, new ManualLoop(), Time.SYSTEM), logs.ring);

            // When the master key is rotated
            logs.rotate();
            strays.check(log -> false);

            // Then
            assertEquals("test:2", strays.describe(topic -> true).get(0).masterKey());
            assertFalse(logs.isOnDisk("SECRET"));

            // When its topic is plain
            strays.check(log -> true);

            // Then
            assertEquals(List.of(), strays.describe(topic -> true));
            assertTrue(logs.isOnDisk("SECRET"));
        }
    }
}
