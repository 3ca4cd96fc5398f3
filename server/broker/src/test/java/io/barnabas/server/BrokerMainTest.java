package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.server.config.KafkaConfig;
import io.barnabas.startup.PrivateTmp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The private folders of systemd are Unix paths")
class BrokerMainTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            broker.id=1                                          | /tmp/kafka-logs (log.dirs)
            log.dir=/tmp                                         | /tmp (log.dirs)
            log.dirs=/data,/var/tmp/kafka                        | /var/tmp/kafka (log.dirs)
            log.dirs=/data/../tmp/kafka                          | /data/../tmp/kafka (log.dirs)
            log.dirs=/data barnabas.tier.url=file:///tmp/tier    | /tmp/tier (barnabas.tier.url)
            log.dirs=/data barnabas.audit.log.dir=/var/tmp/audit | /var/tmp/audit (barnabas.audit.log.dir)
            log.dirs=/tmp2/kafka,/data/tmp log.dir=/tmp/unused   | ''
            """)
    void shouldRefuseDataInPrivateTemporaryFoldersOnly(String settings, String refused) {
        assertEquals(refused, String.join(", ", refused("/tmp:/var/tmp", settings.split(" "))));
        assertEquals(List.of(), refused("", settings.split(" ")));
    }

    @Test
    void shouldFollowALinkIntoAPrivateTemporaryFolder(@TempDir Path dir) throws IOException {
        Path tmp = Files.createDirectory(dir.resolve("tmp"));
        Path logs = Files.createSymbolicLink(dir.resolve("data"), tmp).resolve("kafka");

        assertEquals(List.of(logs + " (log.dirs)"), refused(tmp.toString(), "log.dirs=" + logs));
        Path detour = dir.resolve("missing/../data/kafka");
        assertEquals(List.of(detour + " (log.dirs)"), refused(tmp.toString(), "log.dirs=" + detour));
    }

    private static List<String> refused(String folders, String... lines) {
        Map<String, String> settings = new HashMap<>(Map.of("zookeeper.connect", "zk:2181"));
        for (String line : lines) {
            settings.put(line.split("=")[0], line.split("=", 2)[1]);
        }
        return BrokerMain.temporaryData(KafkaConfig.of(settings), new PrivateTmp(folders))
                .map(refusal -> refusal.substring(0, refusal.indexOf(" is inside ")))
                .toList();
    }
}
