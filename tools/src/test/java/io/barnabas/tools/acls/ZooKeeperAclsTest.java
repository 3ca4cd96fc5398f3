package io.barnabas.tools.acls;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.security.jaas.JaasConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZooKeeperAclsTest {
    @AfterEach
    void logOut() {
        System.clearProperty(JaasConfig.FILE_PROPERTY);
        Configuration.setConfiguration(null);
    }

    @Test
    void shouldProtectNewZnodesWithALoginUnlessToldOtherwise(@TempDir Path dir) throws IOException {
        // Given
        Map<String, String> settings = Map.of("zookeeper.connect", "localhost");
        assertFalse(protects(settings, false));
        Path jaas = Files.writeString(
                dir.resolve("jaas.conf"),
                "Client { org.apache.zookeeper.server.auth.DigestLoginModule required username=a password=b; };");

        // When
        System.setProperty(JaasConfig.FILE_PROPERTY, jaas.toString());
        Configuration.setConfiguration(null);

        // Then
        assertTrue(protects(settings, true));
        assertFalse(protects(Map.of("zookeeper.connect", "localhost", "zookeeper.set.acl", "false"), false));
    }

    @Test
    void shouldProtectNewZnodesWithACertificateUnlessTheClusterIsOpen() {
        Map<String, String> settings = Map.of(
                "zookeeper.connect", "localhost",
                "zookeeper.ssl.client.enable", "true",
                "zookeeper.ssl.keystore.location", "admin.p12");

        assertTrue(protects(settings, false));
        assertFalse(protects(settings, true));
    }

    private static boolean protects(Map<String, String> settings, boolean isOpenCluster) {
        return ZooKeeperAcls.config(settings, config -> isOpenCluster).setAcl();
    }
}
