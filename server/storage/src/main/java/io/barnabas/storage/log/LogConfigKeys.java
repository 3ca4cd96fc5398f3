package io.barnabas.storage.log;

/** The names of the topic settings that the log uses. */
public final class LogConfigKeys {
    public static final String CLEANUP_POLICY = "cleanup.policy";
    public static final String COMPRESSION_TYPE = "compression.type";
    public static final String DELETE_RETENTION_MS = "delete.retention.ms";
    /** The setting that encrypts a topic's segments. Apache Kafka does not have it. */
    public static final String ENCRYPTION = "barnabas.encryption";
    /** The setting that encrypts all topics, whatever their {@link #ENCRYPTION} says. Only the broker's defaults can have it. */
    public static final String ENCRYPTION_REQUIRED = "barnabas.encryption.required";

    public static final String FILE_DELETE_DELAY_MS = "file.delete.delay.ms";
    public static final String FLUSH_MESSAGES = "flush.messages";
    public static final String FLUSH_MS = "flush.ms";
    public static final String INDEX_INTERVAL_BYTES = "index.interval.bytes";
    /**
     * The setting that requires a known schema id in each key. Its name is that of Confluent Server, like {@link #VALUE_SCHEMA_VALIDATION}.
     * Apache Kafka has neither.
     */
    public static final String KEY_SCHEMA_VALIDATION = "confluent.key.schema.validation";

    public static final String LOCAL_RETENTION_BYTES = "local.retention.bytes";
    public static final String LOCAL_RETENTION_MS = "local.retention.ms";
    public static final String MAX_COMPACTION_LAG_MS = "max.compaction.lag.ms";
    public static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    public static final String MESSAGE_DOWNCONVERSION_ENABLE = "message.downconversion.enable";
    public static final String MESSAGE_TIMESTAMP_AFTER_MAX_MS = "message.timestamp.after.max.ms";
    public static final String MESSAGE_TIMESTAMP_BEFORE_MAX_MS = "message.timestamp.before.max.ms";
    public static final String MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS = "message.timestamp.difference.max.ms";
    public static final String MESSAGE_TIMESTAMP_TYPE = "message.timestamp.type";
    public static final String MIN_CLEANABLE_DIRTY_RATIO = "min.cleanable.dirty.ratio";
    public static final String MIN_COMPACTION_LAG_MS = "min.compaction.lag.ms";
    public static final String MIN_IN_SYNC_REPLICAS = "min.insync.replicas";
    public static final String PREALLOCATE = "preallocate";
    public static final String REMOTE_STORAGE_ENABLE = "remote.storage.enable";
    static final String REMOTE_COPY_DISABLE = "remote.log.copy.disable";

    /** The setting that says that the broker has tiered storage. Only the broker's defaults can have it. */
    public static final String REMOTE_STORAGE_SYSTEM_ENABLE = "remote.log.storage.system.enable";

    public static final String RETENTION_BYTES = "retention.bytes";
    public static final String RETENTION_MS = "retention.ms";
    public static final String SEGMENT_BYTES = "segment.bytes";
    public static final String SEGMENT_INDEX_BYTES = "segment.index.bytes";
    public static final String SEGMENT_JITTER_MS = "segment.jitter.ms";
    public static final String SEGMENT_MS = "segment.ms";
    public static final String UNCLEAN_LEADER_ELECTION_ENABLE = "unclean.leader.election.enable";

    public static final String VALUE_SCHEMA_VALIDATION = "confluent.value.schema.validation";

    private LogConfigKeys() {}
}
