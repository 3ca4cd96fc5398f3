package io.barnabas.connect.mirror;

import static io.barnabas.connect.mirror.PortableSettingsFilter.ENCRYPTION;
import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.mirror.ConfigPropertyFilter;
import org.apache.kafka.connect.mirror.TopicFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the encrypted copy of an encrypted topic. MirrorMaker cannot be left to do that: it starts to write even if the creation
 * fails, and the target then creates the topic with its defaults.
 */
final class EncryptedCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EncryptedCopies.class);
    /** MirrorMaker asks for all topics in a row. After such a pause, the next question begins a new round. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int POLLS = 50;
    private static final long POLL_MS = 200;

    private final Flow flow;
    private final Admin source;
    private final Admin target;
    private final TopicFilter topics;
    private final ConfigPropertyFilter settings;

    private Map<ConfigResource, KafkaFuture<Config>> originals = Map.of();
    private long lastAnswerNanos = System.nanoTime() - PAUSE_NANOS;

    EncryptedCopies(Flow flow, Admin source, Admin target, TopicFilter topics, ConfigPropertyFilter settings) {
        this.flow = flow;
        this.source = source;
        this.target = target;
        this.topics = topics;
        this.settings = settings;
    }

    /**
     * MirrorMaker asks again at each refresh of its topics.
     *
     * @throws RetriableException if a cluster does not answer. MirrorMaker then keeps its present topics until the next refresh.
     */
    synchronized boolean mayCopy(String topic) {
        if (flow.isNeverCopied(topic)) {
            return false;
        }
        if (System.nanoTime() - lastAnswerNanos >= PAUSE_NANOS) {
            originals = source.describeConfigs(await(source.listTopics().names()).stream()
                            .filter(topics::shouldReplicateTopic)
                            .map(EncryptedCopies::resource)
                            .toList())
                    .values();
        }
        boolean answer = originals.containsKey(resource(topic)) && isPlainOrHasEncryptedCopy(topic);
        lastAnswerNanos = System.nanoTime();
        return answer;
    }

    private boolean isPlainOrHasEncryptedCopy(String topic) {
        String problem = "its settings in " + flow.source + " cannot be read, so it may be encrypted";
        String permissions = "DescribeConfigs on it";
        try {
            Config original = await(originals, resource(topic));
            if (isEncrypted(original)) {
                problem = "it is encrypted, and " + flow.target + " has not encrypted its copy";
                permissions = "Create, DescribeConfigs and AlterConfigs on " + flow.copyOf(topic);
                encryptCopy(topic, original);
            }
            return true;
        } catch (ApiException e) {
            if (e instanceof RetriableException && !(e instanceof UnknownTopicOrPartitionException)) {
                throw e;
            }
            String cure = e instanceof AuthorizationException
                    ? "MirrorMaker needs " + permissions
                    : "To allow a copy in clear text, add " + ENCRYPTION + " to config.properties.exclude";
            LOG.warn("Skipping the topic {}: {} ({}). {}.", topic, problem, e.getMessage(), cure);
            return false;
        }
    }

    private void encryptCopy(String topic, Config original) {
        String copy = flow.copyOf(topic);
        try {
            if (isEncryptedInTarget(copy)) {
                return;
            }
            AlterConfigOp encrypt = new AlterConfigOp(new ConfigEntry(ENCRYPTION, "true"), AlterConfigOp.OpType.SET);
            await(target.incrementalAlterConfigs(Map.of(resource(copy), List.of(encrypt)))
                    .all());
        } catch (UnknownTopicOrPartitionException missing) {
            int partitions = await(source.describeTopics(List.of(topic)).topicNameValues(), topic)
                    .partitions()
                    .size();
            NewTopic created = new NewTopic(copy, partitions, flow.replicationFactor).configs(settingsOfCopy(original));
            await(target.createTopics(List.of(created)).all());
        }
        awaitEncryption(copy);
        LOG.info("The copy {} of the encrypted topic {} is now encrypted.", copy, topic);
    }

    /** A server may accept a setting that it does not know. */
    private void awaitEncryption(String copy) {
        for (int poll = 0; poll < POLLS; poll++) {
            try {
                if (isEncryptedInTarget(copy)) {
                    return;
                }
            } catch (UnknownTopicOrPartitionException e) {
                LOG.debug("The broker does not know {} yet", copy, e);
            }
            Utils.sleep(POLL_MS);
        }
        throw new InvalidConfigurationException(ENCRYPTION + " was accepted, but has no effect");
    }

    /** The settings that MirrorMaker gives any new copy, and encryption. */
    private Map<String, String> settingsOfCopy(Config original) {
        Map<String, String> copied = new HashMap<>(Map.of(ENCRYPTION, "true"));
        original.entries().stream()
                .filter(entry -> settings.shouldReplicateConfigProperty(entry.name()))
                .filter(entry -> !entry.isDefault() || settings.shouldReplicateSourceDefault(entry.name()))
                .filter(entry -> entry.source() != ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG)
                .filter(entry -> !entry.isReadOnly() && entry.value() != null)
                .forEach(entry -> copied.put(entry.name(), entry.value()));
        return copied;
    }

    private boolean isEncryptedInTarget(String copy) {
        return isEncrypted(await(target.describeConfigs(List.of(resource(copy))).values(), resource(copy)));
    }

    private static boolean isEncrypted(Config config) {
        ConfigEntry entry = config.get(ENCRYPTION);
        return entry != null && Boolean.parseBoolean(entry.value());
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static <K, T> T await(Map<K, KafkaFuture<T>> results, K key) {
        return await(requireNonNull(results.get(key)));
    }

    /** The admin client ends each call after its own timeout. */
    static <T> T await(KafkaFuture<T> result) {
        try {
            return result.toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ApiException refusal ? refusal : e;
        }
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
