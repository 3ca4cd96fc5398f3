package io.barnabas.tests.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryTest {
    @TempDir
    Path top;

    @Test
    void shouldEndWithTheCommandOfEachFailedTest() throws Exception {
        // Given
        Summary summary = of(
                """
                <testcase name="shouldPass" classname="p.AIT"/>
                <testcase name="shouldRead(String)[2]" classname="p.AIT"><failure message="wrong&#10;more"/></testcase>
                <testcase name="" classname="p.BIT"><error>java.io.IOException&#10;at p.BIT</error></testcase>
                <testcase name="shouldWait" classname="p.CIT$Inner"><error message="late"/></testcase>
                <testcase name="shouldRun" classname="p.DIT"><skipped>org.opentest4j.TestAbortedException:
                Assumption failed: no Go
                on this machine</skipped></testcase>
                """);

        // Then
        assertEquals(
                """

                The slowest classes:
                     2 s  p.AIT

                5 tests, 1 skipped, 3 failed

                Skipped:
                  1 of p.DIT: no Go

                Failed, each with the command that repeats it:
                  scripts/test p.AIT#shouldRead -Prolls
                      wrong
                  scripts/test p.BIT -Prolls
                      java.io.IOException
                  scripts/test p.CIT -Prolls
                      late
                """,
                summary.text(" -Prolls", List.of()));
    }

    @Test
    void shouldNameTheTenSlowestClasses() throws Exception {
        // Given
        of("<testcase name='a' classname='p.AIT'/>");
        for (int i = 1; i <= 12; i++) {
            Files.writeString(
                    top.resolve("tests/target/failsafe-reports/TEST-" + i + ".xml"),
                    "<testsuite name='p.Slow" + i + "' time='" + i * 100 + ".2'/>");
        }

        // When
        List<String> slowest = new Summary(top)
                .text("", List.of())
                .lines()
                .filter(line -> line.contains(" s  "))
                .toList();

        // Then
        assertEquals(10, slowest.size());
        assertEquals("  1200 s  p.Slow12", slowest.get(0));
        assertEquals("   300 s  p.Slow3", slowest.get(9));
    }

    @Test
    void shouldFindTheSkipsThatAreNotAllowed() throws Exception {
        // Given
        Summary summary = of(
                """
                <testcase name="a" classname="p.AIT"><skipped message="no volume"/></testcase>
                <testcase name="b" classname="p.BIT"><skipped message="no volume"/></testcase>
                """);
        Files.writeString(top.resolve("tests/allowed-skips.txt"), "# A comment\n\n\\.AIT: .*volume\n");

        // Then
        assertEquals(List.of("p.BIT: no volume"), summary.unlistedSkips());
    }

    /** A test that fails after the summary would not fail the build. */
    @Test
    void shouldRunAfterEveryModuleWithTests() throws IOException {
        // Given
        List<Path> others = new ArrayList<>(Summary.modules(Path.of("../..")));
        assertTrue(others.size() > 20, others::toString);
        List<String> earlier = new ArrayList<>(List.of(Files.readString(Path.of("pom.xml"))));

        // When
        for (int i = 0; i < earlier.size(); i++) {
            for (Path module : List.copyOf(others)) {
                String pom = Files.readString(module.resolve("pom.xml"));
                if (earlier.get(i).contains(pom.replaceFirst("(?s).*?\n  (<artifactId>.*?</artifactId>).*", "$1"))) {
                    // The poms of parents name all modules, without depending on them.
                    earlier.add(pom.replaceFirst("(?s)<parent>.*?</parent>", ""));
                    others.remove(module);
                }
            }
        }

        // Then
        others.removeIf(module -> !Files.exists(module.resolve("src/test")));
        assertEquals(List.of(), others, "tests/runner/pom.xml must depend on these modules");
    }

    private Summary of(String testCases) throws Exception {
        Path reports = Files.createDirectories(top.resolve("tests/target/failsafe-reports"));
        Files.writeString(top.resolve("pom.xml"), "<module>tests</module>");
        Files.writeString(top.resolve("tests/pom.xml"), "");
        Files.writeString(
                reports.resolve("TEST-p.AIT.xml"), "<testsuite name='p.AIT' time='1.5'>" + testCases + "</testsuite>");
        return new Summary(top);
    }
}
