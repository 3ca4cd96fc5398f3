package io.barnabas.coordination.zookeeper;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.startup.PrivateTmp;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerPropertiesCheckTest {
    @TempDir
    Path dir;

    private Path file(String text) throws IOException {
        return Files.writeString(
                dir.resolve("zookeeper.properties"),
                text.replace("DIR", dir.resolve("data").toString()).replace('\\', '/'));
    }

    private String mistake(String text) throws IOException {
        Path file = file(text);
        String message = assertThrows(QuorumPeerMain.MistakeException.class, () -> ServerPropertiesCheck.check(file))
                .getMessage();
        assertEquals(1, message.lines().count(), message);
        return message.replace('\\', '/').replace(dir.toString().replace('\\', '/'), "D");
    }

    @Test
    void shouldAcceptWhatApacheShips() throws IOException {
        Path file = file("dataDir=DIR\nclientPort=0\nmaxClientCnxns=0\nadmin.enableServer=false\n");

        assertDoesNotThrow(() -> ServerPropertiesCheck.check(file));
    }

    @Test
    void shouldNameKeyAndValueOfAMistake() throws IOException {
        assertEquals(
                "D/zookeeper.properties sets no dataDir. Add the directory for ZooKeeper's data: dataDir=/var/lib/zookeeper",
                mistake("clientPort=2181\n"));
        assertEquals(
                "D/zookeeper.properties sets no clientPort. Add the port clients connect to: clientPort=2181",
                mistake("dataDir=DIR\n"));
        assertEquals(
                "clientPort=x in D/zookeeper.properties is not a number from 0 to 65535.",
                mistake("dataDir=DIR\nclientPort=x\n"));
        assertEquals(
                "clientPort=70000 in D/zookeeper.properties is not a number from 0 to 65535.",
                mistake("dataDir=DIR\nclientPort=70000\n"));
        assertEquals(
                "tickTime=x in D/zookeeper.properties is not a number.",
                mistake("dataDir=DIR\nclientPort=0\ntickTime=x\n"));
    }

    @Test
    void shouldNameADirectoryThatCannotBeWritten() throws IOException {
        Files.writeString(dir.resolve("plain"), "a file, not a directory");

        String message = mistake("dataDir=" + dir.resolve("plain") + "\nclientPort=0\n");

        assertTrue(message.startsWith("dataDir=D/plain in D/zookeeper.properties cannot be written by user "), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dataDir", "dataLogDir"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The private folders of systemd are Unix paths")
    void shouldRefuseDataInAPrivateTemporaryFolder(String key) throws IOException {
        Path file = file("clientPort=0\ndataDir=DIR\n  " + key + " : DIR-tmp/zookeeper \n");
        PrivateTmp tmp = new PrivateTmp(dir + "/data-tmp");

        Exception refusal =
                assertThrows(QuorumPeerMain.MistakeException.class, () -> ServerPropertiesCheck.check(file, tmp));

        assertTrue(refusal.getMessage().endsWith("Set " + key + " to a permanent folder."), refusal::getMessage);
        assertDoesNotThrow(() -> ServerPropertiesCheck.check(file, new PrivateTmp(dir + "/other")));
    }

    @Test
    void shouldNameAPortThatIsTaken() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            String message = mistake("dataDir=DIR\nclientPort=" + socket.getLocalPort() + "\n");

            assertTrue(message.startsWith("clientPort=" + socket.getLocalPort() + " cannot be opened ("), message);
            assertTrue(message.contains("perhaps another ZooKeeper"), message);
        }
    }

    @Test
    void shouldRefuseMetricsThatCannotBeServedAsAsked() throws IOException {
        String metrics = "dataDir=DIR\nclientPort=0\n"
                + "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n";

        assertTrue(mistake(metrics + "metricsProvider.httpsPort=7443")
                .startsWith("metricsProvider.httpsPort in D/zookeeper.properties is not supported."));
        try (ServerSocket socket = new ServerSocket(0)) {
            String port = "metricsProvider.httpPort=" + socket.getLocalPort();
            assertTrue(mistake(metrics + port).startsWith(port + " cannot be opened ("));
        }
    }

    @Test
    void shouldAskAMemberOfAnEnsembleForItsNumber() throws IOException {
        String ensemble = "dataDir=DIR\nclientPort=0\ninitLimit=5\nsyncLimit=2\nserver.1=127.0.0.1:2888:3888\n"
                + "server.2=127.0.0.1:2889:3889\n";

        assertTrue(mistake(ensemble).startsWith("D/data/myid is missing."));

        Files.writeString(dir.resolve("data/myid"), "1");
        Path file = file(ensemble);
        assertDoesNotThrow(() -> ServerPropertiesCheck.check(file));
    }

    @ParameterizedTest
    @CsvSource({"localhost, 192.0.2.1, true", "localhost, 127.0.0.2, false", "0.0.0.0, 192.0.2.1, false"})
    void shouldWarnAMemberThatOtherMachinesCannotUse(String address, String peer, boolean warns) throws Exception {
        Files.writeString(Files.createDirectory(dir.resolve("data")).resolve("myid"), "1");
        Path file = file("dataDir=DIR\nclientPort=2181\ninitLimit=5\nsyncLimit=2\nserver.1=127.0.0.1:2888:3888\n"
                + "server.2=" + peer + ":2889:3889\nclientPortAddress=" + address);

        String warning =
                QuorumPeerMain.loopbackWarning(QuorumPeerMain.parse(file), file).orElse("");

        assertEquals(warns, warning.contains("Change the line clientPortAddress=" + address + " in " + file), warning);
    }

    @ParameterizedTest
    @CsvSource({"localhost, true", "127.0.0.1, false", "127.0.0.13, false"})
    void shouldOpenBothLoopbackAddressesOnlyForTheName(String address, boolean opensBoth) throws Exception {
        Path file = file("dataDir=DIR\nclientPort=2181\nclientPortAddress=" + address);

        assertEquals(opensBoth, QuorumPeerMain.listensOnLocalhost(QuorumPeerMain.parse(file)));
    }

    @Test
    void shouldTakeASingleServerForAStandaloneOne() throws IOException {
        Path file = file("dataDir=DIR\nclientPort=0\nserver.1=127.0.0.1:2888:3888\n");
        assertDoesNotThrow(() -> ServerPropertiesCheck.check(file));
    }

    @Test
    void shouldSayWhatTheAdminServerNeeds() throws IOException {
        assertTrue(mistake("dataDir=DIR\nclientPort=0\nadmin.enableServer=true\n")
                .startsWith("admin.enableServer=true in D/"));
    }

    @Test
    void shouldNeedNoCertificateForASecurePortThatIsOff() throws IOException {
        Path file = file("dataDir=DIR\nclientPort=0\nsecureClientPort=0\n");

        assertDoesNotThrow(() -> ServerPropertiesCheck.check(file));
    }

    @Test
    void shouldNameWhatTlsNeeds() throws IOException {
        String port = "dataDir=DIR\nsecureClientPort=2182\n";
        String netty = port + "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n";

        assertEquals(
                "secureClientPort in D/zookeeper.properties needs"
                        + " serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory, because the default of"
                        + " ZooKeeper has no TLS.",
                mistake(port));
        assertEquals(
                "secureClientPort in D/zookeeper.properties needs a certificate. Set ssl.keyStore.location and"
                        + " ssl.keyStore.password.",
                mistake(netty));
        assertEquals(
                "ssl.keyStore.location=nosuch.jks cannot be used: there is no such file, or this user may not read it.",
                mistake(netty + "ssl.keyStore.location=nosuch.jks\n"));
        assertEquals(
                "ssl.keystore.location in D/zookeeper.properties has no effect. Write ssl.keyStore.location.",
                mistake(netty + "ssl.keystore.location=nosuch.jks\n"));
    }

    @Test
    void shouldNameWhatSaslNeeds() throws IOException {
        String provider = "dataDir=DIR\nclientPort=0\nauthProvider.1=org.apache.zookeeper.server.auth.";

        assertTrue(mistake(provider + "SASLAuthenticationProvider\n")
                .contains("needs the users of ZooKeeper. Put them into the section Server of a JAAS file"));
        assertTrue(mistake(provider + "SaslAuthenticationProvider\n").contains("is no class in libs/."));
    }

    @Test
    void shouldRefuseAByteOrderMarkBeforeASettingOrInMyid() throws IOException {
        String beforeSetting = mistake("\uFEFFsessionRequireClientSASLAuth=true\ndataDir=DIR\nclientPort=0\n");
        Files.writeString(Files.createDirectories(dir.resolve("data")).resolve("myid"), "\uFEFF1");

        assertTrue(
                beforeSetting.contains("D/zookeeper.properties: line 1 has an invisible byte order mark"),
                beforeSetting);
        assertTrue(mistake("dataDir=DIR\nclientPort=0\n").startsWith("D/data/myid has an invisible byte order mark"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16"})
    void shouldReadLatin1AndUtf16(String encoding) throws Exception {
        Path file = file("# M\u00FCller\ndataDir=DIR\nclientPort=0\n");
        Files.write(file, Files.readString(file).getBytes(encoding));

        assertDoesNotThrow(() -> ServerPropertiesCheck.check(file));
    }
}
