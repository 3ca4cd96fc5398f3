package io.barnabas.tests.integration.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** The jars of plugins, as an operator gives them to a broker. */
public final class PluginJars {
    private static final Path TARGET = Installation.HOME.resolve("tests/plugins/target");
    public static final Path EXAMPLES = TARGET.resolve("example-plugins.jar");

    private PluginJars() {}

    /** The environment for our example plugins. Installs the component. */
    public static Map<String, String> examples(Path work) {
        return environment(work, EXAMPLES.toString());
    }

    /** The environment for these and the published plugins, which the Maven profile {@code plugins} downloads. */
    static Map<String, String> published(Path work) {
        return environment(work, EXAMPLES + ":" + TARGET.resolve("published") + "/*");
    }

    public static Map<String, String> environment(Path work, String classPath) {
        RunningProcess install = Installation.start(work, "install-component.sh", "plugins");
        assertEquals(0, install.awaitExit(Duration.ofMinutes(5)), install::transcript);
        return Map.of("CLASSPATH", classPath);
    }
}
