package io.barnabas.server;

import io.barnabas.common.AppInfo;
import io.barnabas.common.Failures;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.DataFolder;
import io.barnabas.common.logging.LogText;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PropertiesFile;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.startup.PrivateTmp;
import io.barnabas.startup.StartReport;
import io.barnabas.storage.tier.StoreSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker process: command line, configuration, start, and shutdown on a signal. It reports a user's mistake in one
 * line, and prints a stack trace only for its own bugs.
 */
public final class BrokerMain {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.Kafka$");
    private static final Logger CONFIG_LOG = LoggerFactory.getLogger("kafka.server.KafkaConfig");

    private BrokerMain() {}

    /** Runs until a signal ends the process; exits 1 when it cannot start. */
    public static void main(String[] args) {
        BrokerCommandLine commandLine = BrokerCommandLine.parse(args);
        if (commandLine.message().isPresent()) {
            commandLine.message().get().print();
            System.exit(commandLine.message().get().exitCode());
        }
        Failures.haltOnFatalErrors();
        LogText.protectLog();
        KafkaConfig config = readConfig(commandLine);
        KafkaServer server = new KafkaServer(config);
        Runtime.getRuntime().addShutdownHook(new Thread(server::shutdown, "kafka-shutdown-hook"));
        try {
            server.startup();
        } catch (StartupException e) {
            abandon(server, e.getMessage());
        } catch (RuntimeException | Error e) {
            LOG.error("Fatal error during KafkaServer startup. Prepare to shutdown", e);
            abandon(server, e.toString());
        }
        server.awaitShutdown();
    }

    /** Stops the parts that have started before it logs the reason, because people read the last line. */
    private static void abandon(KafkaServer server, String reason) {
        try {
            server.shutdown();
        } finally {
            exit("Exiting Kafka due to fatal exception during startup: " + reason);
        }
    }

    private static KafkaConfig readConfig(BrokerCommandLine commandLine) {
        try {
            Path file = commandLine.propertiesFile();
            Map<String, String> settings = PropertiesFile.asWritten(file, commandLine.overrides());
            DataFolder.createIfNamed(settings, file);
            settings.replaceAll(DataFolder::expand);
            KafkaConfig config = KafkaConfig.of(settings);
            CONFIG_LOG.info(
                    "Settings that differ from the defaults: {}", String.join(", ", config.describeNonDefaults()));
            config.warnings().forEach(CONFIG_LOG::warn);
            Consumer<String> refuse = refusal -> exit("Exiting Kafka due to fatal exception: " + refusal);
            config.refusals().forEach(refuse);
            temporaryData(config, PrivateTmp.ofThisProcess()).forEach(refuse);
            return config;
        } catch (ConfigException e) {
            exit("Exiting Kafka due to fatal exception: " + e.explanation());
            throw e;
        }
    }

    /** Returns a refusal for each folder whose data would be deleted when the broker stops. */
    static Stream<String> temporaryData(KafkaConfig config, PrivateTmp tmp) {
        List<Optional<String>> refusals = new ArrayList<>();
        config.logDirs().forEach(dir -> refusals.add(tmp.refusal("log.dirs", dir)));
        config.builtInStore()
                .flatMap(StoreSettings::folder)
                .ifPresent(dir -> refusals.add(tmp.refusal(BarnabasConfigs.TIER_URL.name(), dir)));
        String audit = config.get(BarnabasConfigs.AUDIT_LOG_DIR);
        if (!audit.isEmpty()) {
            refusals.add(tmp.refusal(BarnabasConfigs.AUDIT_LOG_DIR.name(), Path.of(audit)));
        }
        return refusals.stream().flatMap(Optional::stream);
    }

    private static void exit(String message) {
        LOG.error(message);
        StartReport.failed(message);
        System.exit(1);
    }

    /** Logs the version lines that operators search for. */
    static void logVersion(long startTimeMs) {
        Logger appInfo = LoggerFactory.getLogger("org.apache.kafka.common.utils.AppInfoParser");
        appInfo.info("Kafka version: {} (Barnabas {})", AppInfo.KAFKA_VERSION, AppInfo.barnabasVersion());
        appInfo.info("Kafka commitId: {}", AppInfo.barnabasCommit());
        appInfo.info("Kafka startTimeMs: {}", startTimeMs);
    }
}
