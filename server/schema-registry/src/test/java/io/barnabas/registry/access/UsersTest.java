package io.barnabas.registry.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsersTest {
    @TempDir
    private Path directory;

    private Users users(String lines, String... roles) throws IOException {
        return new Users(Files.writeString(directory.resolve("users"), lines), List.of(roles));
    }

    private static String header(String text) {
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void shouldRefuseTheOptionThatReloadsUsers() throws IOException {
        Path users = Files.createFile(directory.resolve("users"));
        String section = "Registry { a.PropertyFileLoginModule required hotReload=true file=\""
                + users.toString().replace('\\', '/') + "\"; };";
        Path file = Files.writeString(directory.resolve("jaas.conf"), section);
        System.setProperty(JaasConfig.FILE_PROPERTY, file.toString());
        try {
            String message = assertThrows(ConfigException.class, () -> Users.ofRealm("Registry", List.of("*")))
                    .getMessage();
            assertTrue(message.contains("hotReload"), message);
        } finally {
            System.clearProperty(JaasConfig.FILE_PROPERTY);
        }
    }

    /** The users are those of the example in Confluent's and Jetty's documentation. */
    @ParameterizedTest
    @CsvSource({
        "harry:changeme, true",
        "harry:changeMe, false",
        "harry:, false",
        "tom:tom, true",
        "tom:MD5:34b7da764b21d298ef307d04d8152dc5, false",
        "fred:secret, true",
        "nobody:changeme, false",
        "harry, false",
    })
    void shouldCheckPasswords(String login, boolean isRight) throws IOException {
        Users users = users(
                "harry: changeme,user,developer\ntom: MD5:34b7da764b21d298ef307d04d8152dc5,user\nfred: OBF:"
                        + "1yta1t331v8w1v9q1t331ytc" + ",user\n",
                "*");
        assertEquals(isRight, users.accept(header(login)));
    }

    @Test
    void shouldAcceptOnlyUsersWithTheRole() throws IOException {
        Users users = users("harry: changeme,user\n", "admin");
        assertFalse(users.accept(header("harry:changeme")));
    }

    @Test
    void shouldRefuseRequestsWithoutALogin() throws IOException {
        Users users = users("harry: changeme\n", "*");
        assertFalse(users.accept(null));
        assertFalse(users.accept("Bearer abc"));
        assertFalse(users.accept("Basic %%%"));
    }

    @Test
    void shouldNameTheUserWhosePasswordCannotBeChecked() {
        ConfigException failure =
                assertThrows(ConfigException.class, () -> users("dick: CRYPT:adpexzg3FUZAk,admin\n", "*"));
        assertEquals(
                "The password of user dick is in the form CRYPT, which is not supported. Use MD5 or the clear text.",
                failure.getMessage());
    }
}
