package io.barnabas.tests.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.launcher.TestIdentifier;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.help.PitHelpError;
import org.pitest.junit5.JUnit5TestUnit;
import org.pitest.testapi.Configuration;
import org.pitest.testapi.TestGroupConfig;
import org.pitest.testapi.TestPluginFactory;
import org.pitest.testapi.TestSuiteFinder;
import org.pitest.testapi.TestUnit;
import org.pitest.testapi.TestUnitFinder;

/**
 * A plugin that gives PIT's JVMs the tests that its first JVM has found. The plugin for JUnit 5 finds tests by running them, and so it
 * would run all of them again for each mutated class and after each endless loop. That took most of the time.
 */
public final class KnownTests implements TestPluginFactory, Configuration {
    /** Relative to the module. It has PIT's name of one test in each line, and does not exist while the first JVM runs. */
    static final Path FILE = Path.of("target/mutation-tests.txt");

    @Override
    public TestUnitFinder testUnitFinder() {
        try {
            List<String> names = Files.exists(FILE) ? Files.readAllLines(FILE) : List.of();
            // For a class without tests here, PIT asks the next plugin.
            return (testClass, listener) -> names.stream()
                    .filter(name -> name.startsWith(testClass.getName() + ".["))
                    .map(name -> test(testClass, name.substring(name.indexOf('['))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static TestUnit test(Class<?> testClass, String uniqueId) {
        return new JUnit5TestUnit(
                testClass, TestIdentifier.from(new EngineDescriptor(UniqueId.parse(uniqueId), uniqueId)));
    }

    @Override
    public int priority() {
        return DEFAULT_PRIORITY - 1;
    }

    @Override
    public Configuration createTestFrameworkConfiguration(
            TestGroupConfig groups,
            ClassByteArraySource classes,
            Collection<String> excludedRunners,
            Collection<String> includedMethods) {
        return this;
    }

    @Override
    public TestSuiteFinder testSuiteFinder() {
        return suite -> List.of();
    }

    @Override
    public Optional<PitHelpError> verifyEnvironment() {
        return Optional.empty();
    }

    @Override
    public String name() {
        return "known-tests";
    }

    @Override
    public String description() {
        return name();
    }
}
