package io.barnabas.tools.console;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.producer.ProducerRecord;
import io.barnabas.common.Quantities;
import io.barnabas.common.ShellWord;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.record.Header;
import io.barnabas.tools.TerseException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** The topic into which {@code --exact-bytes} copies, and what its settings would do to a copy. */
final class CopyTarget {
    private final ConsoleProducerOptions options;
    /** The options that name the cluster and the topic in a suggested command. */
    private final String address;

    private final boolean replacesTimestamps;
    private final boolean needsKeys;
    /** Negative if the topic deletes nothing by age. */
    private final long retentionMs;

    private final long maxBytes;

    private CopyTarget(ConsoleProducerOptions options, String address, Config config) {
        this.options = options;
        this.address = address;
        String policy = setting(config, "cleanup.policy", "");
        replacesTimestamps = setting(config, "message.timestamp.type", "").equals("LogAppendTime");
        needsKeys = policy.contains("compact");
        retentionMs = policy.contains("delete") ? Long.parseLong(setting(config, "retention.ms", "-1")) : -1;
        maxBytes = Long.parseLong(setting(config, "max.message.bytes", "1048576"));
    }

    private static String setting(Config config, String name, String otherwise) {
        ConfigEntry entry = config.get(name);
        return entry == null || entry.value() == null
                ? otherwise
                : entry.value().trim();
    }

    /**
     * Looks up the topic. Call it before the producer uses the topic, because that would create it.
     *
     * @param settings those of the producer
     * @throws TerseException if the topic does not exist
     */
    static CopyTarget describe(ConsoleProducerOptions options, Map<String, String> settings, Consumer<String> notices)
            throws ExecutionException, InterruptedException {
        String topic = options.topic;
        String address = " --bootstrap-server " + ShellWord.quote(settings.get(ClientConfigs.BOOTSTRAP_SERVERS))
                + (options.producerConfig == null ? "" : " --command-config " + ShellWord.quote(options.producerConfig))
                + " --topic " + ShellWord.quote(topic);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Admin.create(settings)) {
            try {
                admin.describeTopics(List.of(topic)).get(topic).get();
            } catch (ExecutionException e) {
                throwUnless(Errors.UNKNOWN_TOPIC_OR_PARTITION, e);
                String meant =
                        Spelling.nearest(topic, admin.listTopics(false).get().keySet());
                throw new TerseException(
                        "The topic '" + topic + "' does not exist. Nothing was sent.",
                        (meant == null ? "create" : "did you mean '" + meant + "'? Otherwise create")
                                + " it with as many partitions as the source: kafka-topics.sh" + address
                                + " --create --partitions N");
            }
            try {
                return new CopyTarget(
                        options,
                        address,
                        admin.describeConfigs(List.of(resource)).get(resource).get());
            } catch (ExecutionException e) {
                throwUnless(Errors.TOPIC_AUTHORIZATION_FAILED, e);
                if (!options.newTimestamps) {
                    notices.accept("Could not check whether the topic '" + topic + "' deletes old records at once or"
                            + " replaces their timestamps, because that needs DescribeConfigs on it.");
                }
                return new CopyTarget(options, address, new Config(List.of()));
            }
        }
    }

    private static void throwUnless(Errors expected, ExecutionException failure) throws ExecutionException {
        if (!(failure.getCause() instanceof ApiException api && api.error() == expected)) {
            throw failure;
        }
    }

    /**
     * Returns the timestamp of a copy, or null for the present time.
     *
     * @param originalMs negative for none
     * @throws IllegalArgumentException with a sentence for the user if the topic would not keep the record as it is
     */
    Long admit(byte[] key, long originalMs) {
        if (needsKeys && key == null) {
            throw new IllegalArgumentException("has no key, which the compacted topic '" + options.topic + "' needs");
        } else if (originalMs < 0 || options.newTimestamps) {
            return null;
        } else if (replacesTimestamps) {
            throw new SettingConflict(
                    "has a timestamp that the topic '" + options.topic
                            + "' would replace, because it uses LogAppendTime",
                    advice("keep the timestamps", "message.timestamp.type=CreateTime"));
        } else if (retentionMs >= 0 && System.currentTimeMillis() - originalMs > retentionMs) {
            throw new SettingConflict(
                    "has a record of " + Instant.ofEpochMilli(originalMs) + ", which the topic '" + options.topic
                            + "' would delete, because its retention is " + Quantities.duration(retentionMs),
                    advice("raise the retention", "retention.ms=-1"));
        }
        return originalMs;
    }

    private String advice(String goal, String setting) {
        return "add --new-timestamps to give the copies the present time, or " + goal + ": kafka-configs.sh" + address
                + " --alter --add-config " + setting;
    }

    /** Whether the topic will reject the record, unless compression makes it fit. */
    boolean isOversized(ProducerRecord<byte[], byte[]> record) {
        long bytes = length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            bytes += length(header.value());
        }
        return bytes > maxBytes;
    }

    private static long length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** A refusal that another setting of the topic would lift. */
    static final class SettingConflict extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        final String hint;

        SettingConflict(String why, String hint) {
            super(why);
            this.hint = hint;
        }
    }
}
