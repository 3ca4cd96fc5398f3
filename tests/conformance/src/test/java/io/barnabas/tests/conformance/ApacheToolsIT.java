package io.barnabas.tests.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that Apache's command-line tools print the same output for Barnabas as for Apache's broker. */
@Tag("comparison")
class ApacheToolsIT {
    @TempDir
    Path work;

    @Test
    void shouldAnswerApachesToolsAsApachesBrokerDoes() throws Exception {
        List<String> differences = ApacheTools.differences(work);
        assertEquals("", String.join("\n\n", differences));
    }
}
