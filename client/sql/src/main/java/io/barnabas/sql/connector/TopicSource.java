package io.barnabas.sql.connector;

import io.barnabas.sql.format.Losses;
import io.barnabas.sql.format.TopicFormat;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.KafkaSourceBuilder;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.source.DataStreamScanProvider;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.connector.source.ScanTableSource;
import org.apache.flink.table.connector.source.abilities.SupportsReadingMetadata;
import org.apache.flink.table.connector.source.abilities.SupportsWatermarkPushDown;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.DataType;

/** Reads a topic. */
public final class TopicSource implements ScanTableSource, SupportsReadingMetadata, SupportsWatermarkPushDown {
    private final String topic;
    private final TopicFormat format;
    private final Supplier<Losses> losses;
    private final ConnectorSettings settings;

    private DataType type;
    private List<RecordColumn> recordColumns = List.of();
    private WatermarkStrategy<RowData> watermarks = WatermarkStrategy.noWatermarks();

    /**
     * @param losses is asked when the whole statement is planned. It gives null if the user has declared the columns.
     * @param type the columns of the value
     */
    public TopicSource(
            String topic, TopicFormat format, Supplier<Losses> losses, ConnectorSettings settings, DataType type) {
        this.topic = topic;
        this.format = format;
        this.losses = losses;
        this.settings = settings;
        this.type = type;
    }

    @Override
    public ChangelogMode getChangelogMode() {
        return ChangelogMode.insertOnly();
    }

    @Override
    public Map<String, DataType> listReadableMetadata() {
        Map<String, DataType> columns = new LinkedHashMap<>();
        for (RecordColumn column : RecordColumn.values()) {
            columns.put(column.columnName(), column.type());
        }
        return columns;
    }

    @Override
    public void applyReadableMetadata(List<String> metadataKeys, DataType producedDataType) {
        recordColumns = metadataKeys.stream().map(RecordColumn::of).toList();
        type = producedDataType;
    }

    @Override
    public void applyWatermark(WatermarkStrategy<RowData> watermarkStrategy) {
        watermarks = watermarkStrategy;
    }

    @Override
    public ScanRuntimeProvider getScanRuntimeProvider(ScanContext context) {
        RecordReader reader = new RecordReader(
                topic, format, recordColumns, settings, losses.get(), context.createTypeInformation(type));
        return new DataStreamScanProvider() {
            @Override
            public DataStream<RowData> produceDataStream(
                    ProviderContext provider, StreamExecutionEnvironment environment) {
                if (settings.bounded()) {
                    return environment.fromSource(source(reader), watermarks, topic);
                }
                // The reader emits the watermarks.
                return environment.fromSource(
                        new LiveSource(source(reader), consumerSettings(), reader, watermarks, settings.idleTimeout()),
                        WatermarkStrategy.<RowData>noWatermarks().withTimestampAssigner(watermarks),
                        topic,
                        reader.getProducedType());
            }

            @Override
            public boolean isBounded() {
                return settings.bounded();
            }
        };
    }

    private Map<String, String> consumerSettings() {
        Map<String, String> client = new HashMap<>(settings.client());
        client.putIfAbsent("client.id", "kafka-sql");
        // Queries have no group, so there is nothing to commit.
        client.put("commit.offsets.on.checkpoint", "false");
        client.put("enable.auto.commit", "false");
        client.put("allow.auto.create.topics", "false");
        client.put("auto.offset.reset", settings.job() == null || settings.job().skipsDeleted() ? "earliest" : "none");
        return client;
    }

    private KafkaSource<RowData> source(RecordReader reader) {
        Properties client = new Properties();
        if (!settings.bounded()) {
            // After Flink's 5 minutes, the windows of a new partition's first events would have ended.
            client.setProperty("partition.discovery.interval.ms", "5000");
            // Flink ends the statement if a search for partitions times out in an outage.
            client.setProperty("default.api.timeout.ms", String.valueOf(Integer.MAX_VALUE));
        }
        client.putAll(consumerSettings());
        KafkaSourceBuilder<RowData> builder = KafkaSource.<RowData>builder()
                .setTopics(topic)
                .setDeserializer(reader)
                .setClientIdPrefix("kafka-sql")
                .setStartingOffsets(
                        settings.start() == ConnectorSettings.Start.BEGINNING
                                ? OffsetsInitializer.earliest()
                                : OffsetsInitializer.latest())
                .setProperties(client);
        return (settings.bounded() ? builder.setBounded(new EndOffsets(settings.client())) : builder).build();
    }

    @Override
    public DynamicTableSource copy() {
        TopicSource copy = new TopicSource(topic, format, losses, settings, type);
        copy.recordColumns = recordColumns;
        copy.watermarks = watermarks;
        return copy;
    }

    @Override
    public String asSummaryString() {
        return "topic " + topic;
    }
}
