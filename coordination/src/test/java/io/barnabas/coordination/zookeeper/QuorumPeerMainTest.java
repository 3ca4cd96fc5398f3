package io.barnabas.coordination.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumPeerMainTest {
    private final Properties before = (Properties) System.getProperties().clone();
    private final Logger logger = Logger.getLogger(QuorumPeerMain.class);

    @TempDir
    Path dir;

    @AfterEach
    void restore() {
        logger.removeAllAppenders();
        System.setProperties(before);
    }

    private QuorumPeerConfig parse(String settings) throws Exception {
        String text = "dataDir=" + dir.toString().replace('\\', '/') + "\n" + settings;
        return QuorumPeerMain.parse(Files.writeString(dir.resolve("zookeeper.properties"), text));
    }

    @ParameterizedTest
    @CsvSource({"'', false", "fips-mode=true, true"})
    void shouldUseFipsModeOnlyIfTheOperatorAsksForIt(String setting, boolean expected) throws Exception {
        // Given
        StringWriter log = new StringWriter();
        logger.addAppender(new WriterAppender(new SimpleLayout(), log));
        logger.setLevel(Level.WARN);

        // When
        parse("clientPort=2181\nsslQuorum=true\n" + setting);

        // Then
        assertEquals(expected, X509Util.getFipsMode(new ZKConfig()));
        assertEquals(expected, log.toString().contains("set fips-mode=false"));
    }

    @Test
    void shouldOpenNoPortThatIsSetToZero() throws Exception {
        // When
        QuorumPeerConfig secure = parse("clientPort=0 \nsecureClientPort=2182");
        QuorumPeerConfig plain = parse("clientPort=2181\nsecureClientPort=0");

        // Then
        assertNull(secure.getClientPortAddress());
        assertEquals(2182, secure.getSecureClientPortAddress().getPort());
        assertNull(plain.getSecureClientPortAddress());
        assertEquals(2181, plain.getClientPortAddress().getPort());
    }

    @Test
    void shouldGiveZooKeeperTheSettingsOfAFileInUtf16() throws Exception {
        String text = "# Saved on Windows\r\nclientPort=2183\r\ndataDir="
                + dir.toString().replace('\\', '/');

        QuorumPeerConfig config =
                QuorumPeerMain.parse(Files.write(dir.resolve("zookeeper.properties"), text.getBytes(UTF_16)));

        assertEquals(2183, config.getClientPortAddress().getPort());
    }
}
