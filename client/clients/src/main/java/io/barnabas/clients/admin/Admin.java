package io.barnabas.clients.admin;

import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.ClientLogger;
import io.barnabas.clients.Metadata;
import io.barnabas.clients.NetworkClient;
import io.barnabas.clients.consumer.OffsetAndMetadata;
import io.barnabas.common.Node;
import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.concurrent.Backoff;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.protocol.ApiException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Administers a cluster. Thread-safe. Every method returns at once, and its futures complete later. A failed future has an
 * {@link ApiException} with the broker's message. A call without a response within {@code default.api.timeout.ms} fails with
 * REQUEST_TIMED_OUT.
 */
public final class Admin implements AutoCloseable {
    private static final String DEFAULT_CLIENT_ID = "adminclient-1";
    private static final int MAX_IN_FLIGHT = 5;

    private final AdminLoop loop;
    private final Thread thread;
    private final int apiTimeoutMs;
    private final TopicCalls topics;
    private final DescribeCalls descriptions;
    private final ConfigCalls configs;
    private final ScramCalls credentials;
    private final QuotaCalls quotas;
    private final PartitionCalls partitions;
    private final BrokerCalls brokers;
    private final PlacementCalls placement;
    private final ReassignmentCalls reassignments;
    private final GroupCalls groups;
    private final GroupOffsetCalls groupOffsets;
    private final ShareGroupCalls shareGroups;
    private final TransactionCalls transactions;
    private final ProducerCalls producers;
    private final FeatureCalls features;
    private final DelegationTokenCalls delegationTokens;
    private final AclCalls acls;
    private final PrivateCalls privateCalls;

    private Admin(AdminLoop loop, NetworkClient client, Backoff retryBackoff, int apiTimeoutMs, int requestTimeoutMs) {
        this.loop = loop;
        this.apiTimeoutMs = apiTimeoutMs;
        Consumer<AdminCall> submit = call -> loop.submit(call, apiTimeoutMs);
        this.topics = new TopicCalls(submit, requestTimeoutMs);
        this.descriptions = new DescribeCalls(submit);
        this.configs = new ConfigCalls(submit, Target.ANY);
        this.acls = new AclCalls(submit);
        this.credentials = new ScramCalls(submit);
        this.quotas = new QuotaCalls(submit);
        this.brokers = new BrokerCalls(submit);
        this.delegationTokens = new DelegationTokenCalls(submit);
        this.placement = new PlacementCalls(submit, requestTimeoutMs);
        this.reassignments = new ReassignmentCalls(submit, requestTimeoutMs);
        Submission submission = new Submission() {
            @Override
            public void submit(AdminCall call, long deadlineMs) {
                loop.submit(call, Math.max(0, deadlineMs - client.nowMs()));
            }

            @Override
            public long nowMs() {
                return client.nowMs();
            }
        };
        this.partitions = new PartitionCalls(submission, requestTimeoutMs);
        this.producers = new ProducerCalls(partitions, submission);
        this.privateCalls = new PrivateCalls(submission, descriptions, retryBackoff, apiTimeoutMs);
        this.features = new FeatureCalls(submit, requestTimeoutMs);
        CoordinatorCalls coordinators =
                new CoordinatorCalls(submission, retryBackoff, apiTimeoutMs, CoordinatorCalls.GROUP);
        this.groups = new GroupCalls(coordinators, submission, apiTimeoutMs);
        this.groupOffsets = new GroupOffsetCalls(coordinators);
        this.shareGroups = new ShareGroupCalls(coordinators);
        this.transactions = new TransactionCalls(
                new CoordinatorCalls(submission, retryBackoff, apiTimeoutMs, CoordinatorCalls.TRANSACTION),
                submission,
                apiTimeoutMs);
        this.thread = new Thread(loop, "kafka-admin-client-thread | " + DEFAULT_CLIENT_ID);
        this.thread.setDaemon(true);
    }

    /**
     * Starts a client. Connecting begins with the first call.
     *
     * @param settings see {@link AdminConfig}; {@code bootstrap.servers} is needed
     * @throws ConfigException when a setting cannot be used, or no bootstrap server's name can be resolved
     */
    public static Admin create(Map<String, String> settings) {
        AdminConfig config = new AdminConfig(settings);
        Map<String, Object> values = config.values();
        String clientId = (String) values.get(ClientConfigs.CLIENT_ID);
        if (clientId.isEmpty()) {
            clientId = DEFAULT_CLIENT_ID;
            values.put(ClientConfigs.CLIENT_ID, clientId);
        }
        List<String> servers = ClientConfigs.bootstrapServers(values);
        if (servers.isEmpty()) {
            throw new ConfigException("You must set either bootstrap.servers or bootstrap.controllers");
        }
        ClientLogger log = new ClientLogger("[AdminClient clientId=" + clientId + "] ");
        Metadata metadata = new Metadata(
                        ClientConfigs.durationMs(values, ClientConfigs.METADATA_MAX_AGE_MS),
                        ClientConfigs.retryBackoff(values),
                        false,
                        log)
                .onlyOnRequest();
        NetworkClient client = new NetworkClient(
                ClientConfigs.settings(values, MAX_IN_FLIGHT),
                BootstrapServers.resolve(servers, ClientConfigs.usesCanonicalNames(values), new ClientLogger("")),
                metadata,
                Time.SYSTEM,
                log);
        int requestTimeoutMs = (Integer) values.get(ClientConfigs.REQUEST_TIMEOUT_MS);
        Backoff retryBackoff = ClientConfigs.retryBackoff(values);
        AdminLoop loop = new AdminLoop(client, metadata, retryBackoff, config.retries(), requestTimeoutMs, log);
        Admin admin = new Admin(loop, client, retryBackoff, config.defaultApiTimeoutMs(), requestTimeoutMs);
        admin.thread.start();
        return admin;
    }

    /** Creates topics; a future per topic. */
    public Map<String, CompletableFuture<Void>> createTopics(
            Collection<NewTopic> newTopics, CreateTopicsOptions options) {
        return topics.create(newTopics, options);
    }

    /** Creates topics; a future per topic. */
    public Map<String, CompletableFuture<Void>> createTopics(Collection<NewTopic> newTopics) {
        return createTopics(newTopics, CreateTopicsOptions.DEFAULT);
    }

    /** Deletes topics and returns a future per topic. The brokers delete the files later. */
    public Map<String, CompletableFuture<Void>> deleteTopics(Collection<String> names) {
        return deleteTopics(names, CallOptions.DEFAULT);
    }

    /** Deletes topics and returns a future per topic. The brokers delete the files later. */
    public Map<String, CompletableFuture<Void>> deleteTopics(Collection<String> names, CallOptions options) {
        return topics.delete(names, options.timeoutMs());
    }

    /** Adds partitions; a future per topic. Records with a key go to other partitions from then on. */
    public Map<String, CompletableFuture<Void>> createPartitions(Map<String, NewPartitions> growth) {
        return createPartitions(growth, CreatePartitionsOptions.DEFAULT);
    }

    /** Adds partitions; a future per topic. Records with a key go to other partitions from then on. */
    public Map<String, CompletableFuture<Void>> createPartitions(
            Map<String, NewPartitions> growth, CreatePartitionsOptions options) {
        return topics.grow(growth, options);
    }

    /** All topics by name. */
    public CompletableFuture<Map<String, TopicListing>> listTopics(boolean listInternal) {
        return descriptions.listTopics(listInternal);
    }

    /** Describes topics. Returns a future per topic. */
    public Map<String, CompletableFuture<TopicDescription>> describeTopics(Collection<String> names) {
        return describeTopics(names, CallOptions.DEFAULT);
    }

    /** Describes topics. Returns a future per topic. */
    public Map<String, CompletableFuture<TopicDescription>> describeTopics(
            Collection<String> names, CallOptions options) {
        return descriptions.describeTopics(names, options.timeoutMs());
    }

    /** Describes topics by their ids. Brokers before 3.1 do not support this. */
    public Map<Uuid, CompletableFuture<TopicDescription>> describeTopicsById(Collection<Uuid> ids) {
        return descriptions.describeTopicsById(ids, null);
    }

    /** Describes the cluster: its id, controller and brokers. */
    public CompletableFuture<ClusterDescription> describeCluster() {
        return describeCluster(CallOptions.DEFAULT);
    }

    /** Describes the cluster: its id, controller and brokers. */
    public CompletableFuture<ClusterDescription> describeCluster(CallOptions options) {
        return descriptions.describeCluster(options.timeoutMs());
    }

    /** The operations on the cluster resource that this client may perform (KIP-430). None if it may not describe the cluster. */
    public CompletableFuture<Set<AclOperation>> describeClusterOperations() {
        return descriptions.describeClusterOperations();
    }

    /** Reassignments under way among the given partitions; null for all. */
    public CompletableFuture<Map<TopicPartition, PartitionReassignment>> listPartitionReassignments(
            Collection<TopicPartition> asked) {
        return placement.listPartitionReassignments(asked, null);
    }

    /** Lists resources (KIP-1142); of groups only those with settings. Fails with UNSUPPORTED_VERSION on Kafka 3. */
    public CompletableFuture<List<ConfigResource>> listConfigResources(ConfigResource.Type type) {
        return configs.list(type);
    }

    /** Describes settings. Returns a future per resource. */
    public Map<ConfigResource, CompletableFuture<Config>> describeConfigs(Collection<ConfigResource> resources) {
        return describeConfigs(resources, DescribeConfigsOptions.DEFAULT);
    }

    /** Describes settings. Returns a future per resource. */
    public Map<ConfigResource, CompletableFuture<Config>> describeConfigs(
            Collection<ConfigResource> resources, DescribeConfigsOptions options) {
        return configs.describe(resources, options);
    }

    /** Changes the named settings and keeps the others (KIP-339). Returns a future per resource. */
    public Map<ConfigResource, CompletableFuture<Void>> incrementalAlterConfigs(
            Map<ConfigResource, ? extends Collection<AlterConfigOp>> changes) {
        return incrementalAlterConfigs(changes, AlterConfigsOptions.DEFAULT);
    }

    /** Changes the named settings and keeps the others (KIP-339). Returns a future per resource. */
    public Map<ConfigResource, CompletableFuture<Void>> incrementalAlterConfigs(
            Map<ConfigResource, ? extends Collection<AlterConfigOp>> changes, AlterConfigsOptions options) {
        return configs.incrementalAlter(changes, options);
    }

    /**
     * Replaces all settings of each resource, for brokers before 2.3. Settings that are not named return to their
     * default.
     */
    public Map<ConfigResource, CompletableFuture<Void>> alterConfigs(
            Map<ConfigResource, Config> wanted, AlterConfigsOptions options) {
        return configs.alter(wanted, options);
    }

    /**
     * Describes the SCRAM credentials of users (KIP-554).
     *
     * @param users empty for all users that have any
     */
    public CompletableFuture<List<UserScramCredentials>> describeUserScramCredentials(Collection<String> users) {
        return credentials.describe(users);
    }

    /** Changes SCRAM credentials (KIP-554). Returns a future per user, whose changes are made together or not at all. */
    public Map<String, CompletableFuture<Void>> alterUserScramCredentials(
            Collection<? extends UserScramCredentialAlteration> alterations) {
        return credentials.alter(alterations);
    }

    /** Describes quotas (KIP-546): their values by name, for each entity that has any. */
    public CompletableFuture<Map<ClientQuotaEntity, Map<String, Double>>> describeClientQuotas(
            ClientQuotaFilter filter) {
        return quotas.describe(filter);
    }

    /** Changes quotas, or only checks the changes (KIP-546). Returns a future per entity. */
    public Map<ClientQuotaEntity, CompletableFuture<Void>> alterClientQuotas(
            Collection<ClientQuotaAlteration> alterations, boolean validateOnly) {
        return quotas.alter(alterations, validateOnly);
    }

    /** Describes the log directories of brokers, by path. Returns a future per broker. */
    public Map<Integer, CompletableFuture<Map<String, LogDirDescription>>> describeLogDirs(
            Collection<Integer> brokerIds) {
        return describeLogDirs(brokerIds, CallOptions.DEFAULT);
    }

    /** Describes the log directories of brokers, by path. Returns a future per broker. */
    public Map<Integer, CompletableFuture<Map<String, LogDirDescription>>> describeLogDirs(
            Collection<Integer> brokerIds, CallOptions options) {
        return brokers.logDirs(brokerIds, options.timeoutMs());
    }

    /** Finds the log directories of replicas. Returns a future per replica. */
    public Map<TopicPartitionReplica, CompletableFuture<ReplicaLogDirInfo>> describeReplicaLogDirs(
            Collection<TopicPartitionReplica> replicas, CallOptions options) {
        return brokers.replicaLogDirs(replicas, options.timeoutMs());
    }

    /** Returns the API versions of each broker. The keys are the nodes that {@link #describeCluster} returns. */
    public Map<Node, CompletableFuture<BrokerApiVersions>> describeApiVersions(
            Collection<Node> nodes, CallOptions options) {
        return brokers.apiVersions(nodes, options.timeoutMs());
    }

    /**
     * Removes a stopped broker from the list of brokers in a KRaft cluster. A broker with ZooKeeper answers
     * UNSUPPORTED_VERSION.
     */
    public CompletableFuture<Void> unregisterBroker(int brokerId) {
        return brokers.unregister(brokerId);
    }

    /** Features that a broker can use and those the cluster has agreed to use. */
    public CompletableFuture<FeatureMetadata> describeFeatures(CallOptions options) {
        return brokers.features(options.timeoutMs());
    }

    /**
     * Changes the levels that the cluster uses of its features (KIP-584). Returns a future per feature.
     *
     * @param validateOnly whether the controller only checks the changes
     */
    public Map<String, CompletableFuture<Void>> updateFeatures(
            Map<String, FeatureUpdate> updates, boolean validateOnly) {
        return features.update(updates, validateOnly);
    }

    /** Offsets by time or position; a future per partition. */
    public Map<TopicPartition, CompletableFuture<OffsetInfo>> listOffsets(Map<TopicPartition, OffsetSpec> specs) {
        return listOffsets(specs, ListOffsetsOptions.DEFAULT);
    }

    /** Offsets by time or position; a future per partition. */
    public Map<TopicPartition, CompletableFuture<OffsetInfo>> listOffsets(
            Map<TopicPartition, OffsetSpec> specs, ListOffsetsOptions options) {
        return partitions.listOffsets(specs, options.readCommitted(), timeoutMs(options.timeoutMs()));
    }

    /** Finds the newest leader epoch up to this one in the leader's log, and the offset after its last record. Both may be -1. */
    public CompletableFuture<OffsetInfo> endOfEpoch(TopicPartition partition, int leaderEpoch) {
        return partitions.endOfEpoch(partition, leaderEpoch, apiTimeoutMs);
    }

    /** Returns the producer states at the partitions' leaders, a future per partition. Brokers before 2.8 do not support this. */
    public Map<TopicPartition, CompletableFuture<List<ProducerState>>> describeProducers(
            Collection<TopicPartition> asked, CallOptions options) {
        return producers.describe(asked, timeoutMs(options.timeoutMs()));
    }

    /** Returns the producer states at one broker, which may be a leader or a follower. */
    public Map<TopicPartition, CompletableFuture<List<ProducerState>>> describeProducersOn(
            int brokerId, Collection<TopicPartition> asked, CallOptions options) {
        return producers.describeOn(brokerId, asked, timeoutMs(options.timeoutMs()));
    }

    /** The transactional ids that each broker coordinates, by broker (KIP-664). */
    public CompletableFuture<Map<Integer, List<TransactionListing>>> listTransactions(ListTransactionsOptions options) {
        return transactions.list(options);
    }

    /** Describes transactional ids, with one future per id. An unknown id fails with TRANSACTIONAL_ID_NOT_FOUND. */
    public Map<String, CompletableFuture<TransactionDescription>> describeTransactions(Collection<String> ids) {
        return transactions.describe(ids);
    }

    /**
     * Aborts a transaction in one partition without asking its coordinator. Use it for a hanging transaction that the
     * coordinator no longer has.
     */
    public CompletableFuture<Void> abortTransaction(AbortTransactionSpec spec, CallOptions options) {
        return producers.abort(spec, timeoutMs(options.timeoutMs()));
    }

    /**
     * Fences the producers that use the transactional ids, and aborts their open transactions. Returns a future per id.
     */
    public Map<String, CompletableFuture<FencedProducer>> fenceProducers(Collection<String> ids) {
        return transactions.fence(ids);
    }

    /**
     * Makes the controller elect leaders.
     *
     * @param chosen null for all partitions
     * @return the result of each partition: empty if the preferred replica leads now, otherwise the error
     */
    public CompletableFuture<Map<TopicPartition, Optional<ApiException>>> electLeaders(
            ElectionType type, Collection<TopicPartition> chosen, CallOptions options) {
        return placement.electLeaders(type, chosen, options.timeoutMs());
    }

    /**
     * Moves partitions to other brokers, or cancels such moves (KIP-455). Returns a future per partition, which
     * completes when the controller has started the move. {@link #listPartitionReassignments} shows the progress.
     *
     * @param wanted the brokers of each partition, the preferred leader first; empty to cancel its move
     */
    public Map<TopicPartition, CompletableFuture<Void>> alterPartitionReassignments(
            Map<TopicPartition, Optional<List<Integer>>> wanted, CallOptions options) {
        return reassignments.alter(wanted, options.timeoutMs());
    }

    /**
     * Moves replicas to another log directory of their broker (KIP-113). Returns a future per replica, which completes
     * when the move has started. A broker without the replica answers REPLICA_NOT_AVAILABLE, and uses the directory
     * when it gets the replica.
     *
     * @param wanted absolute paths of log directories
     */
    public Map<TopicPartitionReplica, CompletableFuture<Void>> alterReplicaLogDirs(
            Map<TopicPartitionReplica, String> wanted, CallOptions options) {
        return reassignments.alterLogDirs(wanted, options.timeoutMs());
    }

    /** The calls that Apache's brokers do not have: those of the balancer, of encryption and of erasure. */
    public PrivateCalls privateCalls() {
        return privateCalls;
    }

    private int timeoutMs(Integer ofCall) {
        return ofCall == null ? apiTimeoutMs : ofCall;
    }

    /**
     * Deletes the records before an offset. Returns a future per partition with the new log start offset.
     *
     * @param before offsets; -1 for everything up to the high watermark
     */
    public Map<TopicPartition, CompletableFuture<Long>> deleteRecords(Map<TopicPartition, Long> before) {
        return deleteRecords(before, CallOptions.DEFAULT);
    }

    /** Deletes the records before an offset, with a time-out for this call. */
    public Map<TopicPartition, CompletableFuture<Long>> deleteRecords(
            Map<TopicPartition, Long> before, CallOptions options) {
        return partitions.deleteRecords(before, timeoutMs(options.timeoutMs()));
    }

    /** Lists the groups of all types and protocols, such as share groups and those of Kafka Connect. */
    public ListConsumerGroupsResult listGroups() {
        return groups.list(ListConsumerGroupsOptions.DEFAULT, any -> true);
    }

    /** The consumer groups of all brokers. */
    public ListConsumerGroupsResult listConsumerGroups(ListConsumerGroupsOptions options) {
        return groups.list(options, ConsumerGroupListing::isConsumerGroup);
    }

    /** Lists the consumer groups of all brokers, whatever their state and type. */
    public ListConsumerGroupsResult listConsumerGroups() {
        return listConsumerGroups(ListConsumerGroupsOptions.DEFAULT);
    }

    /**
     * Describes groups, with one future per group. A group that does not exist has the state DEAD.
     *
     * @param includeAuthorizedOperations whether to request the authorized operations of this client
     */
    public Map<String, CompletableFuture<ConsumerGroupDescription>> describeConsumerGroups(
            Collection<String> groupIds, boolean includeAuthorizedOperations) {
        return groups.describe(groupIds, includeAuthorizedOperations);
    }

    /** Describes groups, with one future per group. A group that does not exist has the state DEAD. */
    public Map<String, CompletableFuture<ConsumerGroupDescription>> describeConsumerGroups(
            Collection<String> groupIds) {
        return describeConsumerGroups(groupIds, false);
    }

    /**
     * Returns the committed offsets of groups, a future per group. A requested partition without an offset has the
     * value null.
     *
     * @param requireStable whether to wait for transactions that are about to commit offsets (KIP-447)
     */
    public Map<String, CompletableFuture<Map<TopicPartition, OffsetAndMetadata>>> listConsumerGroupOffsets(
            Map<String, ListConsumerGroupOffsetsSpec> specs, boolean requireStable) {
        return groupOffsets.list(specs, requireStable);
    }

    /** Everything that a group has committed. */
    public CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> listConsumerGroupOffsets(String groupId) {
        return listConsumerGroupOffsets(Map.of(groupId, ListConsumerGroupOffsetsSpec.ALL), false)
                .get(groupId);
    }

    /** Commits offsets for a group without members; a future per partition. */
    public Map<TopicPartition, CompletableFuture<Void>> alterConsumerGroupOffsets(
            String groupId, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return groupOffsets.alter(groupId, offsets);
    }

    /** Deletes a group's committed offsets for partitions of topics that none of its members reads. */
    public DeleteConsumerGroupOffsetsResult deleteConsumerGroupOffsets(
            String groupId, Collection<TopicPartition> forgotten) {
        return groupOffsets.delete(groupId, forgotten);
    }

    /** Describes share groups (KIP-932). An unknown group, or one of another type, fails with GROUP_ID_NOT_FOUND. */
    public Map<String, CompletableFuture<ConsumerGroupDescription>> describeShareGroups(Collection<String> groupIds) {
        return shareGroups.describe(groupIds);
    }

    /**
     * The progress of a share group in all its partitions; none for an unknown group. It fails if one partition does.
     *
     * @param partial whether to return {@link SharePartitionOffset#UNAVAILABLE} instead of waiting for a share coordinator
     */
    public CompletableFuture<Map<TopicPartition, SharePartitionOffset>> listShareGroupOffsets(
            String groupId, boolean partial) {
        return shareGroups.listOffsets(groupId, partial);
    }

    /** Sets the start offsets of a share group without members, and creates the group if necessary. */
    public Map<TopicPartition, CompletableFuture<Void>> alterShareGroupOffsets(
            String groupId, Map<TopicPartition, Long> startOffsets) {
        return shareGroups.alterOffsets(groupId, startOffsets);
    }

    /** Deletes the progress of a share group without members in topics; a future per topic. */
    public Map<String, CompletableFuture<Void>> deleteShareGroupOffsets(String groupId, Collection<String> forgotten) {
        return shareGroups.deleteOffsets(groupId, forgotten);
    }

    /** Deletes groups of any type without members, with their offsets; a future per group. */
    public Map<String, CompletableFuture<Void>> deleteConsumerGroups(Collection<String> groupIds) {
        return groups.delete(groupIds);
    }

    /** Makes every member leave a group, static or not. */
    public CompletableFuture<Void> removeAllMembersFromConsumerGroup(String groupId, String reason) {
        return groups.removeAll(groupId, reason);
    }

    /**
     * Creates a delegation token (KIP-48). The connection must be authenticated, and not by a token.
     *
     * @throws IllegalArgumentException if a principal has no type
     */
    public CompletableFuture<DelegationToken> createDelegationToken(CreateDelegationTokenOptions options) {
        return delegationTokens.create(options);
    }

    /**
     * Extends the time until a delegation token expires, and returns the new expiry time in milliseconds since 1970.
     *
     * @param periodMs the time from now until it expires; -1 for the broker's default
     */
    public CompletableFuture<Long> renewDelegationToken(byte[] hmac, long periodMs, CallOptions options) {
        return delegationTokens.renew(hmac, periodMs, options.timeoutMs());
    }

    /**
     * Sets the time until a delegation token expires, and returns the new expiry time in milliseconds since 1970.
     *
     * @param periodMs the time from now until it expires; -1 deletes the token at once
     */
    public CompletableFuture<Long> expireDelegationToken(byte[] hmac, long periodMs, CallOptions options) {
        return delegationTokens.expire(hmac, periodMs, options.timeoutMs());
    }

    /**
     * Describes the delegation tokens that this client may see.
     *
     * @param owners owners, requesters or renewers of the tokens; null for all tokens
     * @throws IllegalArgumentException if an owner has no type
     */
    public CompletableFuture<List<DelegationToken>> describeDelegationToken(
            Collection<String> owners, CallOptions options) {
        return delegationTokens.describe(owners, options.timeoutMs());
    }

    /** The ACLs that the filter selects. Fails with SECURITY_DISABLED if the brokers have no authorizer. */
    public CompletableFuture<List<AclBinding>> describeAcls(AclBindingFilter filter) {
        return acls.describe(filter);
    }

    /** Creates ACLs; a future per ACL. It is no error if one exists already. */
    public Map<AclBinding, CompletableFuture<Void>> createAcls(Collection<AclBinding> wanted) {
        return acls.create(wanted);
    }

    /** Deletes the ACLs that the filters select. Returns a future per filter with the deleted ACLs. */
    public Map<AclBindingFilter, CompletableFuture<List<AclBinding>>> deleteAcls(Collection<AclBindingFilter> filters) {
        return acls.delete(filters);
    }

    /** Closes the client and waits for its thread. Calls without a response fail. */
    @Override
    public void close() {
        loop.close();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
