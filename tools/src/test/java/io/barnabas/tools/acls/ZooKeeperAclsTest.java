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
        assertFalse(ZooKeeperAcls.config(settings).setAcl());
        Path jaas = Files.writeString(
                dir.resolve("jaas.conf"),
                "Client { org.apache.zookeeper.server.auth.DigestLoginModule required username=a password=b; };");

        // When
        System.setProperty(JaasConfig.FILE_PROPERTY, jaas.toString());
        Configuration.setConfiguration(null);

        // Then
        assertTrue(ZooKeeperAcls.config(settings).setAcl());
        assertFalse(ZooKeeperAcls.config(Map.of("zookeeper.connect", "localhost", "zookeeper.set.acl", "false"))
                .setAcl());
    }
}
