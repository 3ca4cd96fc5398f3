package io.barnabas.testkit.isolation;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Locale;

/**
 * The logging of the test: SLF4J if the test has it, otherwise that of the JDK. It gets warnings and errors, and more with
 * {@code -Dbarnabas.testkit.log=info} or {@code debug}.
 */
public final class TestLogging {
    private static final Level LEAST =
            Level.valueOf(System.getProperty("barnabas.testkit.log", "warning").toUpperCase(Locale.ROOT));
    /** They warn about every connection that ends, and here brokers often stop. */
    private static final List<String> ONLY_ERRORS = List.of(
            "org.apache.curator.",
            "org.apache.zookeeper.",
            "kafka.controller.RequestSendThread",
            "kafka.server.ReplicaFetcherThread");

    private static final boolean HAS_SLF4J = hasSlf4j();

    private TestLogging() {}

    private static boolean hasSlf4j() {
        try {
            Class.forName("org.slf4j.LoggerFactory", false, TestLogging.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** The logger for lines that the broker writes under this name. */
    public static TestLogger logger(String name) {
        TestLogger logger = HAS_SLF4J ? new Slf4jLogger(name) : new JdkLogger(name);
        Level least = LEAST == Level.WARNING && ONLY_ERRORS.stream().anyMatch(name::startsWith) ? Level.ERROR : LEAST;
        return new Filter(logger, least);
    }

    private record Filter(TestLogger logger, Level least) implements TestLogger {
        @Override
        public boolean isLoggable(Level level) {
            return level.getSeverity() >= least.getSeverity() && logger.isLoggable(level);
        }

        @Override
        public void log(Level level, String text, Throwable thrown) {
            logger.log(level, text, thrown);
        }
    }
}
