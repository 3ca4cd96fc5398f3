package io.barnabas.connect.elasticsearch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Stores the records that Connect passes before it returns, except for {@link DeferredActions}.
 *
 * <p>If the server is not available, Connect keeps the records and passes them again later. In the meantime the task stays a
 * member of its group and can be stopped. The records that are done by then are skipped.
 */
public final class ElasticsearchSinkTask extends SinkTask {
    private static final long DEFERRED_CHECK_MS = 1_000;

    private ElasticsearchSinkConfig config;
    private BulkActions actions;
    private BulkWriter writer;
    private IndexCreator indexes;
    private RefusedRecords refused;
    /** Records of the current {@link #put} that need no further attempt. Connect passes the same objects again. */
    private final Set<SinkRecord> done = Collections.newSetFromMap(new IdentityHashMap<>());

    private final LongSupplier nanoTime;
    private final DeferredActions deferred;
    private Retries retries;

    public ElasticsearchSinkTask() {
        this(System::nanoTime);
    }

    ElasticsearchSinkTask(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        deferred = new DeferredActions(nanoTime);
    }

    @Override
    public String version() {
        return ElasticsearchSinkConfig.version();
    }

    @Override
    public void start(Map<String, String> settings) {
        config = new ElasticsearchSinkConfig(settings);
        SearchClient client = new SearchClient(config);
        actions = new BulkActions(config);
        retries = new Retries(config, context, nanoTime);
        refused = new RefusedRecords(config, context);
        writer = new BulkWriter(client, refused, deferred, done::add);
        indexes = config.getBoolean(ElasticsearchSinkConfig.IGNORE_SCHEMA) ? null : new IndexCreator(client);
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        retries.checkTime();
        int doneBefore = done.size();
        try {
            write(records);
            done.clear();
            retries.reset();
            if (!deferred.isEmpty()) {
                // Connect then calls this method in time, even if no record arrives.
                context.timeout(DEFERRED_CHECK_MS);
            }
        } catch (UnavailableException e) {
            if (done.size() > doneBefore) {
                retries.reset();
            }
            throw retries.after(e);
        }
    }

    private void write(Collection<SinkRecord> records) throws UnavailableException {
        Batch batch = new Batch();
        // These are older than the new records, so they go first.
        for (BulkAction action : deferred.due()) {
            batch.add(action);
        }
        batch.send();
        for (SinkRecord record : records) {
            Optional<BulkAction> action = done.contains(record) ? Optional.empty() : actionFor(record);
            if (action.isPresent()) {
                batch.add(action.get());
            }
        }
        batch.send();
    }

    /** Collects actions, and sends them when it is full. */
    private final class Batch {
        private final int maxRecords = config.getInt(ElasticsearchSinkConfig.BATCH_SIZE);
        private final int maxBytes = config.getInt(ElasticsearchSinkConfig.BATCH_BYTES);
        private final List<BulkAction> collected = new ArrayList<>();
        private int bytes;

        void add(BulkAction action) throws UnavailableException {
            if (collected.size() == maxRecords || action.size() > maxBytes - bytes) {
                send();
            }
            collected.add(action);
            bytes += action.size();
        }

        void send() throws UnavailableException {
            writer.write(collected);
            collected.clear();
            bytes = 0;
        }
    }

    private Optional<BulkAction> actionFor(SinkRecord record) throws UnavailableException {
        Optional<BulkAction> action;
        try {
            action = actions.of(record);
        } catch (DataException e) {
            refused.add(record, e.getMessage());
            done.add(record);
            return Optional.empty();
        }
        Schema schema = record.valueSchema();
        if (indexes != null && record.value() != null && schema != null && schema.type() == Schema.Type.STRUCT) {
            indexes.createIfMissing(config.indexOf(record.topic()), schema);
        }
        return action;
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return deferred.limit(offsets);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        // Connect reads the records again if they are still needed.
        deferred.close(partitions);
        done.clear();
        retries.reset();
    }

    @Override
    public void stop() {}
}
