package io.barnabas.sql;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.luben.zstd.Zstd;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.jpountz.lz4.LZ4Factory;
import org.apache.flink.api.common.RuntimeExecutionMode;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.CoreOptions;
import org.apache.flink.configuration.DeploymentOptions;
import org.apache.flink.configuration.ExecutionOptions;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.connector.base.source.reader.SourceReaderBase;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.table.api.config.AggregatePhaseStrategy;
import org.apache.flink.table.api.config.ExecutionConfigOptions;
import org.apache.flink.table.api.config.OptimizerConfigOptions;
import org.apache.flink.table.api.config.TableConfigOptions;
import org.apache.flink.table.api.config.TableConfigOptions.ColumnExpansionStrategy;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.xerial.snappy.Snappy;

/** Flink's settings for a session. */
final class FlinkSettings {
    /** The interval at which interim results are emitted, so that a row does not change with each record. */
    private static final Duration INTERIM_EVERY = Duration.ofMillis(300);

    private static final long INTERIM_RECORDS = 20_000;
    private static final MemorySize NETWORK_MEMORY = MemorySize.ofMebiBytes(16);
    private static final MemorySize MANAGED_MEMORY = MemorySize.ofMebiBytes(64);

    private static final String LOOPBACK = "127.0.0.1";

    private FlinkSettings() {}

    static Configuration of(SqlOptions options) throws IOException {
        Configuration settings = new Configuration();
        if (options.untilNow) {
            settings.set(ExecutionOptions.RUNTIME_MODE, RuntimeExecutionMode.BATCH);
        } else {
            settings.set(ExecutionConfigOptions.TABLE_EXEC_MINIBATCH_ENABLED, true);
            settings.set(ExecutionConfigOptions.TABLE_EXEC_MINIBATCH_ALLOW_LATENCY, INTERIM_EVERY);
            settings.set(ExecutionConfigOptions.TABLE_EXEC_MINIBATCH_SIZE, INTERIM_RECORDS);
        }
        settings.set(
                TableConfigOptions.TABLE_COLUMN_EXPANSION_STRATEGY,
                List.of(ColumnExpansionStrategy.EXCLUDE_DEFAULT_VIRTUAL_METADATA_COLUMNS));
        if (options.flink == null) {
            embedded(settings);
            if (!options.untilNow) {
                // With two phases, Flink counts late groups instead of late events. One thread gains nothing from them.
                settings.set(
                        OptimizerConfigOptions.TABLE_OPTIMIZER_AGG_PHASE_STRATEGY, AggregatePhaseStrategy.ONE_PHASE);
            }
        } else {
            remote(settings, options.flink);
        }
        return settings;
    }

    private static void embedded(Configuration settings) {
        settings.set(DeploymentOptions.TARGET, "local");
        settings.set(CoreOptions.DEFAULT_PARALLELISM, 1);
        settings.setString("metrics.reporter.late.factory.class", LateEvents.class.getName());
        // Flink opens ports, which only this process needs.
        settings.set(JobManagerOptions.BIND_HOST, LOOPBACK);
        settings.set(TaskManagerOptions.BIND_HOST, LOOPBACK);
        settings.set(RestOptions.BIND_ADDRESS, LOOPBACK);
        settings.set(TaskManagerOptions.NETWORK_MEMORY_MIN, NETWORK_MEMORY);
        settings.set(TaskManagerOptions.NETWORK_MEMORY_MAX, NETWORK_MEMORY);
        settings.set(TaskManagerOptions.MANAGED_MEMORY_SIZE, MANAGED_MEMORY);
    }

    private static void remote(Configuration settings, String address) throws IOException {
        int colon = address.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException(
                    "--flink needs the host and the port of the REST address, not '" + address + "'.");
        }
        settings.set(DeploymentOptions.TARGET, "remote");
        settings.set(RestOptions.ADDRESS, address.substring(0, colon));
        settings.set(RestOptions.PORT, Integer.parseInt(address.substring(colon + 1)));
        // The jars that a Flink cluster does not have itself.
        Stream<Path> ofFlink = Stream.of(
                        KafkaSource.class,
                        SourceReaderBase.class,
                        KafkaConsumer.class,
                        LZ4Factory.class,
                        Snappy.class,
                        Zstd.class,
                        ObjectMapper.class,
                        JsonFactory.class,
                        JsonCreator.class)
                .map(FlinkSettings::jar);
        try (Stream<Path> ours = Files.list(jar(FlinkSettings.class).getParent())) {
            settings.set(
                    PipelineOptions.JARS,
                    Stream.concat(ours.filter(file -> file.toString().endsWith(".jar")), ofFlink)
                            .map(file -> file.toUri().toString())
                            .distinct()
                            .toList());
        }
    }

    private static Path jar(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("The place of a jar is not a URI", e);
        }
    }
}
