package io.barnabas.registry.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.registry.config.RegistryConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code scripts/test-certificates} makes the files. */
class RegistryTlsTest {
    private static void copy(String resource, Path file) throws IOException {
        try (InputStream in =
                RegistryTlsTest.class.getResourceAsStream("/io/barnabas/common/security/tls/" + resource)) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, CN=elsewhere.example", "false, CN=localhost"})
    void shouldTakeARenewedCertificateUnlessThatIsTurnedOff(String reload, String subject, @TempDir Path dir)
            throws IOException {
        // Given
        Path file = dir.resolve("own.p12");
        copy("localhost.p12", file);
        RegistryConfig config = new RegistryConfig(Map.of(
                "ssl.keystore.location",
                file.toString(),
                "ssl.keystore.password",
                "secret",
                "ssl.keystore.watch.location",
                dir.toString(),
                "ssl.keystore.reload",
                reload));
        try (RegistryTls tls = new RegistryTls(config)) {
            // When
            copy("elsewhere.p12", file);
            tls.check(System.currentTimeMillis());

            // Then
            assertEquals(subject, tls.context().watched("").get(0).subject());
        }
    }
}
