package io.barnabas.tests.release;

import static io.barnabas.tests.release.Build.CHECKOUT;
import static io.barnabas.tests.release.Build.VERSION;
import static io.barnabas.tests.release.Build.files;
import static io.barnabas.tests.release.Build.licences;
import static io.barnabas.tests.release.Build.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Maven repository of a release, made of the jars of this build. */
@Tag("thorough")
class RepositoryIT {
    @TempDir
    static Path repository;

    @BeforeAll
    static void stage() {
        run(repository, CHECKOUT.resolve("scripts/distribution/stage-repository.sh"), VERSION, repository);
    }

    @Test
    void shouldBuildAndTestAnApplication(@TempDir Path work) throws IOException {
        // Given: an empty local repository. What this build has downloaded replaces Maven Central, so no network is
        // needed.
        run(work, "cp", "-R", CHECKOUT.resolve("tests/release/application"), work);
        Path settings = Files.writeString(
                work.resolve("settings.xml"),
                """
                <settings>
                  <localRepository>%s</localRepository>
                  <mirrors><mirror><id>downloads</id><mirrorOf>central</mirrorOf><url>%s</url></mirror></mirrors>
                </settings>
                """
                        .formatted(
                                work.resolve("local"),
                                Path.of(System.getProperty("maven.downloads")).toUri()));

        // When
        String output = run(
                work.resolve("application"),
                Path.of(System.getProperty("maven.home"), "bin", "mvn"),
                "-B",
                "-ntp",
                "--settings=" + settings,
                "--global-settings=" + settings,
                "-Dbarnabas.version=" + VERSION,
                "-Dbarnabas.repository=" + repository.toUri(),
                "test");

        // Then
        assertTrue(output.contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0"), output);
    }

    @Test
    void shouldHavePomsThatNeedNoOtherOfOurs() throws IOException {
        List<Path> poms = files(repository, ".pom");
        assertEquals(3, poms.size());
        for (Path pom : poms) {
            String text = Files.readString(pom);
            List.of("<name>Barnabas", "<description>", "<license>")
                    .forEach(part -> assertTrue(text.contains(part), text));
            List.of("<parent>", "${", "barnabas-broker").forEach(part -> assertFalse(text.contains(part), text));
        }
    }

    @Test
    void shouldHaveOurLicenceInEachJar() throws IOException {
        for (Path jar : files(repository, VERSION + ".jar")) {
            assertEquals(Set.of("META-INF/LICENSE", "META-INF/NOTICE"), Set.copyOf(licences(jar)), jar::toString);
        }
    }

    @Test
    void shouldHaveTheLicencesOfItsLibrariesInTheTestKit() throws IOException {
        // Given
        List<String> expected = new ArrayList<>(
                List.of(CHECKOUT.resolve("docs/licenses").toFile().list()));
        for (Path jar : files(Build.TEST_KIT.resolveSibling("broker-libs"), ".jar")) {
            String folder = jar.getFileName().toString().replace(".jar", "-jar/");
            if (!folder.startsWith("barnabas-")) {
                licences(jar).forEach(name -> expected.add(folder + name));
            }
        }

        // Then
        try (ZipFile kit = new ZipFile(Build.TEST_KIT.toFile())) {
            expected.forEach(name -> assertNotNull(kit.getEntry("META-INF/licenses/" + name), name));
        }
    }
}
