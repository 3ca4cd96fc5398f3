package io.barnabas.coordination;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.Uuid;
import io.barnabas.diagnosis.LeaderlessPartition;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.BrokerStart;
import io.barnabas.metadata.EndPoint;
import io.barnabas.metadata.LeaderAndIsr;
import io.barnabas.metadata.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Connects one broker to the cluster. It provides the session, the registration, and the services based on the store.
 *
 * <p>Order of use: {@link #clusterId}, {@link #generateBrokerId} when broker.id is -1, {@link #registerBroker}, {@link
 * #startController}. Methods marked "blocks" are for start-up only. Every future may complete on the store's thread:
 * do not block in its continuations.
 */
public interface ClusterCoordination extends AutoCloseable {
    /**
     * The cluster id, created if the cluster has none yet. Blocks, at most zookeeper.connection.timeout.ms.
     *
     * @param firstLevels the levels of the features, as they are stored. They are written together with a new id, so that no broker sees
     *     the cluster without them, and no other cluster gets them
     * @throws CoordinationException when the store does not answer
     */
    String clusterId(Map<String, String> firstLevels);

    /**
     * Generates an unused broker id: reservedBrokerMaxId + n. Blocks for at most zookeeper.connection.timeout.ms.
     *
     * @throws CoordinationException when the store does not answer
     */
    int generateBrokerId(int reservedBrokerMaxId);

    /**
     * Checks that no other running broker has this id, as {@link #registerBroker} does later. It writes nothing. Blocks.
     *
     * @param endPoints the addresses that this broker will register
     * @throws CoordinationException if another broker has the id, or the store does not answer
     */
    void throwIfIdIsTaken(int brokerId, List<EndPoint> endPoints);

    /**
     * Announces this broker. A left-over registration of the same broker (after a kill) is taken over when its address
     * no longer answers or is this process; while another live broker holds the id, this fails at once.
     *
     * <p>After a lost session the broker registers again with a new epoch: see {@link SessionListener}.
     *
     * @param start published in the same transaction
     * @return the broker epoch; fails with {@link CoordinationException}, whose message names the id, the address and the fix
     */
    CompletableFuture<Long> registerBroker(BrokerRegistration registration, BrokerStart start);

    /**
     * Announces other addresses of this broker, which is registered. Its epoch stays. Thread-safe. Retries while the store
     * does not answer.
     */
    void updateEndPoints(List<EndPoint> endPoints);

    /** Records that the cluster has changed, so that the next start can tell an older backup of the store. Never blocks. */
    void recordProgress();

    /** Whether the store was restored from a backup since this broker's last run. Known before it is registered. */
    boolean isRestored();

    /** The epoch of the current registration, {@link BrokerRegistration#NO_EPOCH} while there is none. */
    long brokerEpoch();

    /** The epoch of this broker's newest registration, also when that has ended; -1 before the first. */
    long lastBrokerEpoch();

    /**
     * Takes part in controller elections, and runs the controller whenever this broker is elected. Call once, after
     * registering.
     */
    Controller startController(ControllerConfig config, BrokerChannel channel);

    TopicAdmin topicAdmin();

    ConfigStore configStore();

    /** The delegation tokens. Without a call of this method, the store has no folders for them. */
    DelegationTokenStore delegationTokenStore();

    /**
     * The cluster's ACLs. Call once, and only if an authorizer runs, because it creates their folders.
     *
     * @param changeTimeoutMs how long a change may wait for the store
     */
    AclStore aclStore(int changeTimeoutMs);

    /** Reads the facts about a partition's election. Empty if the store has another leader epoch of the partition. */
    CompletableFuture<Optional<LeaderlessPartition.Stored>> storedElection(LeaderlessPartition partition);

    /** Reads a partition's leader and ISR, with all changes from before the call. Fails if it has none. */
    CompletableFuture<LeaderAndIsr> storedLeaderAndIsr(TopicPartition partition);

    /** Reads the replicas and the state of partitions. Leaves out those that are missing, or whose topic has another id. */
    CompletableFuture<Map<TopicPartition, PartitionImage>> storedPartitions(Map<TopicPartition, Uuid> topicIds);

    /**
     * Finds brokers that keep features from being enabled.
     *
     * @param assigned whether a broker counts that has replicas but is not registered. Then all topics may be read
     * @return a clause that names the broker and the reason, for each feature that has such a broker
     */
    CompletableFuture<Map<String, String>> featureObstacles(List<String> features, boolean assigned);

    EncryptionRules encryptionRules();

    /**
     * Returns the balancer's election and state for this broker.
     *
     * @param onChange called on the store's thread when the leader may have changed since the last election. It must only enqueue
     */
    BalancerStore balancerStore(int brokerId, Runnable onChange);

    /** Returns the store of erasures. Each call gives a view with a listener of its own. */
    ErasureStore erasureStore();

    RestartStore restartStore();

    TierRegistry tierRegistry();

    /** Offsets of consumers that keep them in the store. */
    ConsumerOffsets consumerOffsets();

    ProducerIdAllocator producerIdAllocator(int brokerId);

    /** Begins to watch over the other brokers' processes and links. Call once, after registering; does nothing when disabled. */
    void startFailureDetection(FailureDetectionConfig config);

    /** The brokers to which the failure detector has had no connection for some seconds. Thread-safe. */
    List<LinkFailure> silentLinks();

    /**
     * Tells the failure detector that a connection to that broker was refused or broke. The detector then checks the
     * broker itself. Cheap and thread-safe.
     */
    void suspect(int brokerId);

    /**
     * Notes that this broker starts to shut down. From now on it does not object to failure reports, and it does not register again when
     * its registration disappears.
     */
    void leave();

    /**
     * Stores a {@link io.barnabas.metadata.CleanStop}. Call before the registration ends. Without one, it does nothing.
     *
     * @param ahead the partitions that this broker leads, and whose logs end above the high watermark
     * @param withLeader the partitions whose leader it knows. For the others, the record of its last stop stays
     */
    CompletableFuture<?> recordStop(int brokerId, Set<TopicPartition> ahead, Set<TopicPartition> withLeader);

    /**
     * Makes the controller send this broker a LeaderAndIsr request for all its replicas, whose response shows which are offline. It writes
     * the notification of a failed log directory, because Apache's controller has no other trigger for that.
     * Thread-safe. Retries for some minutes while the store does not answer.
     */
    void requestLeaderAndIsr(int brokerId);

    /** Reads the store's wall clock, in milliseconds since 1970. It costs a write, and fails without a connection. */
    CompletableFuture<Long> storeTimeMs();

    /** Says why this broker cannot use its ZooKeeper, in whole sentences. Empty if it can. It does not block. */
    Optional<String> connectionProblem();

    /** Adds a listener. It is called on the store's thread and must only enqueue. */
    void addSessionListener(SessionListener listener);

    /** Resigns, withdraws the registration by ending the session, and frees threads. Blocks a few seconds at most. */
    @Override
    void close();
}
