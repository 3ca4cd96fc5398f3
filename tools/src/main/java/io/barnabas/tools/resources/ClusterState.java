package io.barnabas.tools.resources;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.ClientQuotaFilter;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.PartitionReassignment;
import io.barnabas.clients.admin.ScramCredentialInfo;
import io.barnabas.clients.admin.TopicDescription;
import io.barnabas.clients.admin.TopicPartitionInfo;
import io.barnabas.clients.admin.UserScramCredentials;
import io.barnabas.common.InternalTopics;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.metadata.TopicNames;
import io.barnabas.storage.log.LogConfigKeys;
import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** What a cluster has. Reading it fails if a permission is missing, because a hidden thing would look like a missing one. */
final class ClusterState {
    /** Ends a name that no topic has. */
    private static final String PROBE = "kafka-resources-probe";

    /**
     * A topic.
     *
     * @param replicas the fewest replicas of a partition, without those that a reassignment is removing
     * @param isUneven whether some partitions have more
     * @param config its own settings, and those inherited ones that the plan compares
     */
    record Topic(int partitions, int replicas, boolean isUneven, Map<String, ConfigEntry> config) {
        List<ConfigEntry> ownSettings() {
            return config.values().stream().filter(ClusterState::isOwn).toList();
        }
    }

    final Map<String, Topic> topics = new TreeMap<>();

    /** In the order {@link AclRules#ORDER}. */
    final List<AclBinding> acls = new ArrayList<>();

    /** The quotas of users, by name and key. */
    final Map<String, Map<String, Double>> quotas = new TreeMap<>();

    /** The quotas of client ids, addresses and defaults. */
    final List<ClientQuotaEntity> otherQuotas = new ArrayList<>();

    final Map<String, List<ScramMechanism>> credentials = new TreeMap<>();
    boolean hasAuthorizer = true;

    /** Reads everything. */
    static ClusterState ofAll(Admin admin) throws ExecutionException, InterruptedException {
        ClusterState state = new ClusterState();
        state.readUsers(admin);
        state.checkThatNoTopicIsHidden(admin);
        List<String> names = admin.listTopics(false).get().keySet().stream()
                .filter(name -> !InternalTopics.contains(name))
                .toList();
        state.readTopics(admin, names, Set.of());
        return state;
    }

    /** Reads what a plan needs. Files without users thus need no permission on the cluster resource. */
    static ClusterState of(Admin admin, Resources wanted) throws ExecutionException, InterruptedException {
        ClusterState state = new ClusterState();
        if (!wanted.users().isEmpty()) {
            state.readUsers(admin);
        }
        Set<String> compared = new HashSet<>(Set.of(LogConfigKeys.RETENTION_MS, LogConfigKeys.RETENTION_BYTES));
        wanted.topics().forEach(topic -> compared.addAll(topic.config().keySet()));
        state.readTopics(
                admin, wanted.topics().stream().map(Resources.Topic::name).toList(), compared);
        return state;
    }

    static boolean isOwn(ConfigEntry setting) {
        return setting.source() == ConfigEntry.Source.DYNAMIC_TOPIC_CONFIG;
    }

    private void readUsers(Admin admin) throws ExecutionException, InterruptedException {
        List<AclBinding> found =
                await(admin.describeAcls(AclBindingFilter.ANY), Errors.SECURITY_DISABLED, "Describe on the cluster");
        hasAuthorizer = found != null;
        if (hasAuthorizer) {
            acls.addAll(found);
            acls.sort(AclRules.ORDER);
        }
        ClientQuotaFilter all = new ClientQuotaFilter(List.of(), false);
        await(admin.describeClientQuotas(all), null, "DescribeConfigs on the cluster")
                .forEach((entity, values) -> {
                    String user = entity.entries().get(ClientQuotaEntity.USER);
                    if (user != null && entity.entries().size() == 1) {
                        quotas.put(user, new TreeMap<>(values));
                    } else {
                        otherQuotas.add(entity);
                    }
                });
        for (UserScramCredentials user :
                await(admin.describeUserScramCredentials(List.of()), null, "Describe on the cluster")) {
            if (user.failure() != null) {
                throw new ExecutionException(user.failure());
            }
            credentials.put(
                    user.user(),
                    user.credentials().stream()
                            .map(ScramCredentialInfo::mechanism)
                            .toList());
        }
    }

    /**
     * A broker lists only the topics that the client may describe. But it refuses a request for a forbidden name whether or not the topic
     * exists. So this asks for one name under each pattern that has ACLs, and for one under none.
     */
    private void checkThatNoTopicIsHidden(Admin admin) throws ExecutionException, InterruptedException {
        Map<String, String> probes = new LinkedHashMap<>(Map.of(PROBE, "all topics"));
        for (AclBinding acl : acls) {
            String name = acl.pattern().name();
            if (acl.pattern().resourceType() == ResourceType.TOPIC && TopicNames.isValid(name)) {
                boolean isPrefix = acl.pattern().patternType() == PatternType.PREFIXED;
                probes.put(
                        isPrefix && TopicNames.isValid(name + PROBE) ? name + PROBE : name,
                        (isPrefix ? "the topics that begin with " : "the topic ") + name);
            }
        }
        for (List<String> batch : Batches.of(probes.keySet(), name -> Batches.ENTITY)) {
            Map<String, CompletableFuture<TopicDescription>> answers = admin.describeTopics(batch);
            for (String name : batch) {
                await(answers.get(name), Errors.UNKNOWN_TOPIC_OR_PARTITION, "Describe on " + probes.get(name));
            }
        }
    }

    /** @param compared the inherited settings to keep. All of them would fill the heap if there are many topics */
    private void readTopics(Admin admin, List<String> names, Set<String> compared)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, PartitionReassignment> moves = Objects.requireNonNullElse(
                await(admin.listPartitionReassignments(null), Errors.CLUSTER_AUTHORIZATION_FAILED, null), Map.of());
        for (List<String> batch : Batches.of(names, name -> Batches.ENTITY)) {
            Map<String, CompletableFuture<TopicDescription>> descriptions = admin.describeTopics(batch);
            Map<ConfigResource, TopicDescription> existing = new LinkedHashMap<>();
            for (String name : batch) {
                TopicDescription topic = await(
                        descriptions.get(name), Errors.UNKNOWN_TOPIC_OR_PARTITION, "Describe on the topic " + name);
                if (topic != null) {
                    existing.put(new ConfigResource(ConfigResource.Type.TOPIC, name), topic);
                }
            }
            Map<ConfigResource, CompletableFuture<Config>> configs = admin.describeConfigs(existing.keySet());
            for (Map.Entry<ConfigResource, TopicDescription> topic : existing.entrySet()) {
                String name = topic.getKey().name();
                Config config = await(
                        configs.get(topic.getKey()),
                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        "DescribeConfigs on the topic " + name);
                if (config != null) {
                    topics.put(name, topic(topic.getValue(), config, compared, moves));
                }
            }
        }
    }

    private static Topic topic(
            TopicDescription topic,
            Config config,
            Set<String> compared,
            Map<TopicPartition, PartitionReassignment> moves) {
        IntSummaryStatistics replicas = new IntSummaryStatistics();
        for (TopicPartitionInfo partition : topic.partitions()) {
            PartitionReassignment move = moves.get(new TopicPartition(topic.name(), partition.partition()));
            replicas.accept(
                    move == null
                            ? partition.replicas().size()
                            : move.replicas().size() - move.removingReplicas().size());
        }
        Map<String, ConfigEntry> kept = new TreeMap<>();
        config.entries().stream()
                .filter(setting -> isOwn(setting) || compared.contains(setting.name()))
                .forEach(setting -> kept.put(setting.name(), setting));
        return new Topic(topic.partitions().size(), replicas.getMin(), replicas.getMin() != replicas.getMax(), kept);
    }

    /**
     * Waits for an answer.
     *
     * @param expected an error for which the result is null, or null
     * @param permission what the request needs, for the message
     */
    private static <T> T await(CompletableFuture<T> answer, Errors expected, String permission)
            throws ExecutionException, InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException api && api.error() == expected) {
                return null;
            } else if (isForbidden(e)) {
                throw new TerseException(
                        "This user needs " + permission + ". Otherwise the result would be incomplete.");
            }
            throw e;
        }
    }

    static boolean isForbidden(ExecutionException failure) {
        return failure.getCause() instanceof ApiException api
                && (api.error() == Errors.TOPIC_AUTHORIZATION_FAILED
                        || api.error() == Errors.CLUSTER_AUTHORIZATION_FAILED);
    }
}
