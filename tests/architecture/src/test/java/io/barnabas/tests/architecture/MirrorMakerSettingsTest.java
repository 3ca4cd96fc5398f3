package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.server.config.keys.TopicConfigDef;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** MirrorMaker creates the copy of a topic with the topic's settings, and Apache Kafka refuses those that it does not know. */
class MirrorMakerSettingsTest {
    /** The filter runs on Connect's class path, so it can share no constant with the broker. */
    private static final String FILTER =
            "client/connect-worker/src/main/java/io/barnabas/connect/mirror/PortableSettingsFilter.java";

    @Test
    void shouldLeaveOutEverySettingThatApacheLacks() throws IOException {
        String filter = Files.readString(Sources.top().resolve(FILTER));
        // ConfigDefContractTest shows that TopicConfigDef has the settings of Apache Kafka 3.9.
        List<String> refused = TopicSettings.KEYS.keySet().stream()
                .filter(name -> TopicConfigDef.DEF.key(name).isEmpty() && !filter.contains('"' + name + '"'))
                .toList();

        assertEquals(List.of(), refused);
    }
}
