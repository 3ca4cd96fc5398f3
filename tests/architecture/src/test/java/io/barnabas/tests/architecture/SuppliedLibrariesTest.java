package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks the libraries that users get although they are not among the jars of the tarball. */
class SuppliedLibrariesTest {
    private static final String DISTRIBUTION = "scripts/distribution/pom.xml";

    @Test
    void shouldInstallOurReleaseOfLz4() throws IOException {
        Set<String> ours = find("pom.xml", "<lz4.version>(.*?)<");
        for (String pom :
                Set.of("config/components/connect.xml", "config/components/sql.xml", "client/examples/java/pom.xml")) {
            assertEquals(ours, find(pom, "lz4-java</artifactId>\\s*<version>(.*?)<"), pom);
        }
    }

    /** These jars share a class path with ours, and the adapters are compiled against them. */
    @Test
    void shouldInstallOurReleasesOfKafkaAndJacksonForPlugins() throws IOException {
        String pom = "config/components/plugins.xml";
        assertEquals(find("pom.xml", "<kafka.version>(.*?)<"), find(pom, "kafka_2.13</artifactId>\\s*<version>(.*?)<"));
        assertEquals(
                find("pom.xml", "<jackson.version>(.*?)<"), find(pom, "jackson-bom</artifactId>\\s*<version>(.*?)<"));
    }

    @Test
    void shouldInstallTheConnectThatWeCompileAgainst() throws IOException {
        assertEquals(
                find("pom.xml", "<connect.version>(.*?)<"),
                find(
                        "config/components/connect.xml",
                        "(?:connect-[a-z-]*|kafka-tools)</artifactId>\\s*<version>(.*?)<"));
    }

    @Test
    void shouldInstallTheAwsSdkThatWeCompileAgainst() throws IOException {
        String version = "<aws-sdk.version>(.*?)<";
        assertEquals(find("pom.xml", version), find("config/components/s3.xml", version));
    }

    @Test
    void shouldListTheFilesOfTheConsoleInTheSbom() throws IOException {
        String webJar = "org.webjars.npm</groupId>\\s*(<artifactId>.*?</artifactId>)";
        Set<String> served = find("server/console/pom.xml", webJar);
        assertFalse(served.isEmpty());
        assertEquals(served, find(DISTRIBUTION, webJar));
    }

    @Test
    void shouldListEveryComponentInTheSbom() throws IOException {
        Set<String> listed = find(DISTRIBUTION, "<artifactId>component-(.*?)<");
        for (String file : Sources.top().resolve("config/components").toFile().list()) {
            assertTrue(listed.contains(file.replace(".xml", "")), file);
        }
    }

    private static Set<String> find(String file, String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Sources.top().resolve(file)))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }
}
