package io.barnabas.sql.connector;

import java.util.Set;
import java.util.function.Function;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.factories.DynamicTableSinkFactory;
import org.apache.flink.table.factories.DynamicTableSourceFactory;

/** Makes the sources and sinks of the catalog's tables. Its settings stay in memory, so no statement can show a password. */
public final class TopicTableFactory implements DynamicTableSourceFactory, DynamicTableSinkFactory {
    private final Function<Context, TopicSource> sources;
    private final Function<Context, TopicSink> sinks;

    public TopicTableFactory(Function<Context, TopicSource> sources, Function<Context, TopicSink> sinks) {
        this.sources = sources;
        this.sinks = sinks;
    }

    @Override
    public String factoryIdentifier() {
        return "topic";
    }

    @Override
    public Set<ConfigOption<?>> requiredOptions() {
        return Set.of();
    }

    @Override
    public Set<ConfigOption<?>> optionalOptions() {
        return Set.of();
    }

    @Override
    public DynamicTableSource createDynamicTableSource(Context context) {
        return sources.apply(context);
    }

    @Override
    public DynamicTableSink createDynamicTableSink(Context context) {
        return sinks.apply(context);
    }
}
