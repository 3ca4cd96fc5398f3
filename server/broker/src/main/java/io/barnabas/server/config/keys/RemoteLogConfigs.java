package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.float64;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.Validators;
import java.util.List;

/** The settings of tiered storage (KIP-405). */
public final class RemoteLogConfigs {
    public static final ConfigKey<String> REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX = string(
                    "remote.log.metadata.manager.impl.prefix",
                    "rlmm.config.",
                    MEDIUM,
                    "Tiered storage: prefix of the settings handed to the metadata manager.")
            .validatedBy(Validators.nonEmptyString());
    public static final ConfigKey<String> REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX = string(
                    "remote.log.storage.manager.impl.prefix",
                    "rsm.config.",
                    MEDIUM,
                    "Tiered storage: prefix of the settings handed to the storage manager.")
            .validatedBy(Validators.nonEmptyString());
    public static final ConfigKey<Boolean> REMOTE_LOG_STORAGE_SYSTEM_ENABLE =
            bool("remote.log.storage.system.enable", false, MEDIUM, "Whether this broker offers tiered storage.");
    public static final ConfigKey<Integer> REMOTE_FETCH_MAX_WAIT_MS = int32(
                    "remote.fetch.max.wait.ms",
                    500,
                    MEDIUM,
                    "Tiered storage: longest wait for remote records, milliseconds.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Long> REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES = int64(
                    "remote.log.index.file.cache.total.size.bytes",
                    1_073_741_824L,
                    LOW,
                    "Tiered storage: disk space for copies of remote indexes, bytes.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE = int32(
                    "remote.log.manager.copier.thread.pool.size",
                    -1,
                    MEDIUM,
                    "Tiered storage: threads that copy segments; -1 as the shared pool.")
            .validatedBy(BrokerValidators.remotePoolSize());
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND = int64(
                    "remote.log.manager.copy.max.bytes.per.second",
                    Long.MAX_VALUE,
                    MEDIUM,
                    "Tiered storage: copying at most, bytes per second.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_NUM = int32(
                    "remote.log.manager.copy.quota.window.num",
                    11,
                    MEDIUM,
                    "Tiered storage: samples kept for the quota on copying.")
            .atLeast(1);
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_SIZE_SECONDS = int32(
                    "remote.log.manager.copy.quota.window.size.seconds",
                    1,
                    MEDIUM,
                    "Tiered storage: length of one sample of that quota, seconds.")
            .atLeast(1);
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE = int32(
                    "remote.log.manager.expiration.thread.pool.size",
                    -1,
                    MEDIUM,
                    "Tiered storage: threads that delete remote segments; -1 as the shared pool.")
            .validatedBy(BrokerValidators.remotePoolSize());
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND = int64(
                    "remote.log.manager.fetch.max.bytes.per.second",
                    Long.MAX_VALUE,
                    MEDIUM,
                    "Tiered storage: fetching at most, bytes per second.")
            .atLeast(1)
            .clusterWide();
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_NUM = int32(
                    "remote.log.manager.fetch.quota.window.num",
                    11,
                    MEDIUM,
                    "Tiered storage: samples kept for the quota on fetching.")
            .atLeast(1);
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_SIZE_SECONDS = int32(
                    "remote.log.manager.fetch.quota.window.size.seconds",
                    1,
                    MEDIUM,
                    "Tiered storage: length of one sample of that quota, seconds.")
            .atLeast(1);
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_TASK_INTERVAL_MS = int64(
                    "remote.log.manager.task.interval.ms",
                    30_000L,
                    LOW,
                    "Tiered storage: pause between rounds of copying and deleting, milliseconds.")
            .atLeast(1);
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MAX_MS = int64(
                    "remote.log.manager.task.retry.backoff.max.ms",
                    30_000L,
                    LOW,
                    "Tiered storage: longest pause after a failure, milliseconds.")
            .atLeast(1)
            .hidden();
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MS = int64(
                    "remote.log.manager.task.retry.backoff.ms",
                    500L,
                    LOW,
                    "Tiered storage: first pause after a failure, milliseconds.")
            .atLeast(1)
            .hidden();
    public static final ConfigKey<Double> REMOTE_LOG_MANAGER_TASK_RETRY_JITTER = float64(
                    "remote.log.manager.task.retry.jitter",
                    0.2,
                    LOW,
                    "Tiered storage: random part of that pause, 0 to 0.5.")
            .between(0, 0.5)
            .hidden();
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_THREAD_POOL_SIZE = int32(
                    "remote.log.manager.thread.pool.size", 10, MEDIUM, "Tiered storage: threads of the shared pool.")
            .atLeast(1);
    public static final ConfigKey<Integer> REMOTE_LOG_METADATA_CUSTOM_METADATA_MAX_BYTES = int32(
                    "remote.log.metadata.custom.metadata.max.bytes",
                    128,
                    LOW,
                    "Tiered storage: longest note a plugin may attach to a segment, bytes.")
            .atLeast(0);
    public static final ConfigKey<String> REMOTE_LOG_METADATA_MANAGER_CLASS_NAME = string(
                    "remote.log.metadata.manager.class.name",
                    "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager",
                    MEDIUM,
                    "Tiered storage: class that keeps the list of remote segments.")
            .validatedBy(Validators.nonEmptyString());
    public static final ConfigKey<Integer> REMOTE_LOG_READER_MAX_PENDING_TASKS = int32(
                    "remote.log.reader.max.pending.tasks", 100, MEDIUM, "Tiered storage: remote reads that may wait.")
            .atLeast(1);
    public static final ConfigKey<Integer> REMOTE_LOG_READER_THREADS = int32(
                    "remote.log.reader.threads", 10, MEDIUM, "Tiered storage: threads for remote reads.")
            .atLeast(1);
    public static final ConfigKey<String> REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME = string(
                    "remote.log.storage.manager.class.name",
                    null,
                    MEDIUM,
                    "Tiered storage: class that stores segments elsewhere.")
            .validatedBy(Validators.nonEmptyString());
    public static final ConfigKey<String> REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH = string(
            "remote.log.storage.manager.class.path",
            null,
            MEDIUM,
            "Tiered storage: class path of the storage manager.");

    static final List<ConfigKey<?>> KEYS = List.of(
            REMOTE_FETCH_MAX_WAIT_MS,
            REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES,
            REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE,
            REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND,
            REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_NUM,
            REMOTE_LOG_MANAGER_COPY_QUOTA_WINDOW_SIZE_SECONDS,
            REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE,
            REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND,
            REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_NUM,
            REMOTE_LOG_MANAGER_FETCH_QUOTA_WINDOW_SIZE_SECONDS,
            REMOTE_LOG_MANAGER_TASK_INTERVAL_MS,
            REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MAX_MS,
            REMOTE_LOG_MANAGER_TASK_RETRY_BACKOFF_MS,
            REMOTE_LOG_MANAGER_TASK_RETRY_JITTER,
            REMOTE_LOG_MANAGER_THREAD_POOL_SIZE,
            REMOTE_LOG_METADATA_CUSTOM_METADATA_MAX_BYTES,
            REMOTE_LOG_METADATA_MANAGER_CLASS_NAME,
            string(
                    "remote.log.metadata.manager.class.path",
                    null,
                    MEDIUM,
                    "Tiered storage: class path of the metadata manager."),
            REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX,
            string(
                            "remote.log.metadata.manager.listener.name",
                            null,
                            MEDIUM,
                            "Tiered storage: listener to which the metadata manager connects.")
                    .validatedBy(Validators.nonEmptyString()),
            REMOTE_LOG_READER_MAX_PENDING_TASKS,
            REMOTE_LOG_READER_THREADS,
            REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME,
            REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH,
            REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX,
            REMOTE_LOG_STORAGE_SYSTEM_ENABLE);

    private RemoteLogConfigs() {}
}
