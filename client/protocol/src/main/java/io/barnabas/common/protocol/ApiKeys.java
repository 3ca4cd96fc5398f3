package io.barnabas.common.protocol;

import java.util.EnumSet;
import java.util.Set;

/** The APIs of the protocol, with the versions of the spec. A broker serves and advertises only a subset. */
public enum ApiKeys {
    PRODUCE(ApiMessageType.PRODUCE),
    FETCH(ApiMessageType.FETCH),
    LIST_OFFSETS(ApiMessageType.LIST_OFFSETS),
    METADATA(ApiMessageType.METADATA),
    LEADER_AND_ISR(ApiMessageType.LEADER_AND_ISR, true),
    STOP_REPLICA(ApiMessageType.STOP_REPLICA, true),
    UPDATE_METADATA(ApiMessageType.UPDATE_METADATA, true),
    CONTROLLED_SHUTDOWN(ApiMessageType.CONTROLLED_SHUTDOWN, true),
    OFFSET_COMMIT(ApiMessageType.OFFSET_COMMIT),
    OFFSET_FETCH(ApiMessageType.OFFSET_FETCH),
    FIND_COORDINATOR(ApiMessageType.FIND_COORDINATOR),
    JOIN_GROUP(ApiMessageType.JOIN_GROUP),
    HEARTBEAT(ApiMessageType.HEARTBEAT),
    LEAVE_GROUP(ApiMessageType.LEAVE_GROUP),
    SYNC_GROUP(ApiMessageType.SYNC_GROUP),
    DESCRIBE_GROUPS(ApiMessageType.DESCRIBE_GROUPS),
    LIST_GROUPS(ApiMessageType.LIST_GROUPS),
    SASL_HANDSHAKE(ApiMessageType.SASL_HANDSHAKE),
    API_VERSIONS(ApiMessageType.API_VERSIONS),
    CREATE_TOPICS(ApiMessageType.CREATE_TOPICS),
    DELETE_TOPICS(ApiMessageType.DELETE_TOPICS),
    DELETE_RECORDS(ApiMessageType.DELETE_RECORDS),
    INIT_PRODUCER_ID(ApiMessageType.INIT_PRODUCER_ID),
    OFFSET_FOR_LEADER_EPOCH(ApiMessageType.OFFSET_FOR_LEADER_EPOCH),
    ADD_PARTITIONS_TO_TXN(ApiMessageType.ADD_PARTITIONS_TO_TXN),
    ADD_OFFSETS_TO_TXN(ApiMessageType.ADD_OFFSETS_TO_TXN),
    END_TXN(ApiMessageType.END_TXN),
    WRITE_TXN_MARKERS(ApiMessageType.WRITE_TXN_MARKERS, true),
    TXN_OFFSET_COMMIT(ApiMessageType.TXN_OFFSET_COMMIT),
    DESCRIBE_ACLS(ApiMessageType.DESCRIBE_ACLS),
    CREATE_ACLS(ApiMessageType.CREATE_ACLS),
    DELETE_ACLS(ApiMessageType.DELETE_ACLS),
    DESCRIBE_CONFIGS(ApiMessageType.DESCRIBE_CONFIGS),
    ALTER_CONFIGS(ApiMessageType.ALTER_CONFIGS),
    ALTER_REPLICA_LOG_DIRS(ApiMessageType.ALTER_REPLICA_LOG_DIRS),
    DESCRIBE_LOG_DIRS(ApiMessageType.DESCRIBE_LOG_DIRS),
    SASL_AUTHENTICATE(ApiMessageType.SASL_AUTHENTICATE),
    CREATE_PARTITIONS(ApiMessageType.CREATE_PARTITIONS),
    CREATE_DELEGATION_TOKEN(ApiMessageType.CREATE_DELEGATION_TOKEN),
    RENEW_DELEGATION_TOKEN(ApiMessageType.RENEW_DELEGATION_TOKEN),
    EXPIRE_DELEGATION_TOKEN(ApiMessageType.EXPIRE_DELEGATION_TOKEN),
    DESCRIBE_DELEGATION_TOKEN(ApiMessageType.DESCRIBE_DELEGATION_TOKEN),
    DELETE_GROUPS(ApiMessageType.DELETE_GROUPS),
    ELECT_LEADERS(ApiMessageType.ELECT_LEADERS),
    INCREMENTAL_ALTER_CONFIGS(ApiMessageType.INCREMENTAL_ALTER_CONFIGS),
    ALTER_PARTITION_REASSIGNMENTS(ApiMessageType.ALTER_PARTITION_REASSIGNMENTS),
    LIST_PARTITION_REASSIGNMENTS(ApiMessageType.LIST_PARTITION_REASSIGNMENTS),
    OFFSET_DELETE(ApiMessageType.OFFSET_DELETE),
    DESCRIBE_CLIENT_QUOTAS(ApiMessageType.DESCRIBE_CLIENT_QUOTAS),
    ALTER_CLIENT_QUOTAS(ApiMessageType.ALTER_CLIENT_QUOTAS),
    DESCRIBE_USER_SCRAM_CREDENTIALS(ApiMessageType.DESCRIBE_USER_SCRAM_CREDENTIALS),
    ALTER_USER_SCRAM_CREDENTIALS(ApiMessageType.ALTER_USER_SCRAM_CREDENTIALS),
    VOTE(ApiMessageType.VOTE, true),
    BEGIN_QUORUM_EPOCH(ApiMessageType.BEGIN_QUORUM_EPOCH, true),
    END_QUORUM_EPOCH(ApiMessageType.END_QUORUM_EPOCH, true),
    DESCRIBE_QUORUM(ApiMessageType.DESCRIBE_QUORUM, true),
    ALTER_PARTITION(ApiMessageType.ALTER_PARTITION, true),
    UPDATE_FEATURES(ApiMessageType.UPDATE_FEATURES, true),
    ENVELOPE(ApiMessageType.ENVELOPE, true),
    FETCH_SNAPSHOT(ApiMessageType.FETCH_SNAPSHOT),
    DESCRIBE_CLUSTER(ApiMessageType.DESCRIBE_CLUSTER),
    DESCRIBE_PRODUCERS(ApiMessageType.DESCRIBE_PRODUCERS),
    BROKER_REGISTRATION(ApiMessageType.BROKER_REGISTRATION, true),
    BROKER_HEARTBEAT(ApiMessageType.BROKER_HEARTBEAT, true),
    UNREGISTER_BROKER(ApiMessageType.UNREGISTER_BROKER),
    DESCRIBE_TRANSACTIONS(ApiMessageType.DESCRIBE_TRANSACTIONS),
    LIST_TRANSACTIONS(ApiMessageType.LIST_TRANSACTIONS),
    ALLOCATE_PRODUCER_IDS(ApiMessageType.ALLOCATE_PRODUCER_IDS, true),
    CONSUMER_GROUP_HEARTBEAT(ApiMessageType.CONSUMER_GROUP_HEARTBEAT),
    CONSUMER_GROUP_DESCRIBE(ApiMessageType.CONSUMER_GROUP_DESCRIBE),
    CONTROLLER_REGISTRATION(ApiMessageType.CONTROLLER_REGISTRATION),
    GET_TELEMETRY_SUBSCRIPTIONS(ApiMessageType.GET_TELEMETRY_SUBSCRIPTIONS),
    PUSH_TELEMETRY(ApiMessageType.PUSH_TELEMETRY),
    ASSIGN_REPLICAS_TO_DIRS(ApiMessageType.ASSIGN_REPLICAS_TO_DIRS),
    LIST_CONFIG_RESOURCES(ApiMessageType.LIST_CONFIG_RESOURCES),
    DESCRIBE_TOPIC_PARTITIONS(ApiMessageType.DESCRIBE_TOPIC_PARTITIONS),
    SHARE_GROUP_HEARTBEAT(ApiMessageType.SHARE_GROUP_HEARTBEAT),
    SHARE_GROUP_DESCRIBE(ApiMessageType.SHARE_GROUP_DESCRIBE),
    SHARE_FETCH(ApiMessageType.SHARE_FETCH),
    SHARE_ACKNOWLEDGE(ApiMessageType.SHARE_ACKNOWLEDGE),
    ADD_RAFT_VOTER(ApiMessageType.ADD_RAFT_VOTER),
    REMOVE_RAFT_VOTER(ApiMessageType.REMOVE_RAFT_VOTER),
    UPDATE_RAFT_VOTER(ApiMessageType.UPDATE_RAFT_VOTER),
    INITIALIZE_SHARE_GROUP_STATE(ApiMessageType.INITIALIZE_SHARE_GROUP_STATE, true),
    READ_SHARE_GROUP_STATE(ApiMessageType.READ_SHARE_GROUP_STATE, true),
    WRITE_SHARE_GROUP_STATE(ApiMessageType.WRITE_SHARE_GROUP_STATE, true),
    DELETE_SHARE_GROUP_STATE(ApiMessageType.DELETE_SHARE_GROUP_STATE, true),
    READ_SHARE_GROUP_STATE_SUMMARY(ApiMessageType.READ_SHARE_GROUP_STATE_SUMMARY, true),
    DESCRIBE_SHARE_GROUP_OFFSETS(ApiMessageType.DESCRIBE_SHARE_GROUP_OFFSETS),
    ALTER_SHARE_GROUP_OFFSETS(ApiMessageType.ALTER_SHARE_GROUP_OFFSETS),
    DELETE_SHARE_GROUP_OFFSETS(ApiMessageType.DELETE_SHARE_GROUP_OFFSETS),
    DESCRIBE_BALANCER(ApiMessageType.DESCRIBE_BALANCER),
    ALTER_BALANCER(ApiMessageType.ALTER_BALANCER),
    DESCRIBE_ENCRYPTION(ApiMessageType.DESCRIBE_ENCRYPTION),
    REWRAP_KEYS(ApiMessageType.REWRAP_KEYS),
    PREVIEW_ERASURE(ApiMessageType.PREVIEW_ERASURE),
    ERASE_RECORDS(ApiMessageType.ERASE_RECORDS),
    DESCRIBE_ERASURES(ApiMessageType.DESCRIBE_ERASURES),
    DESCRIBE_PROBLEMS(ApiMessageType.DESCRIBE_PROBLEMS),
    DESCRIBE_CLIENTS(ApiMessageType.DESCRIBE_CLIENTS),
    DESCRIBE_RESTARTS(ApiMessageType.DESCRIBE_RESTARTS),
    ALTER_ROLL(ApiMessageType.ALTER_ROLL),
    DESCRIBE_AUDIT_LOG(ApiMessageType.DESCRIBE_AUDIT_LOG),
    DESCRIBE_TIER(ApiMessageType.DESCRIBE_TIER),
    LEAVE_TIER(ApiMessageType.LEAVE_TIER, true),
    DESCRIBE_TRANSACTION_VERSIONS(ApiMessageType.DESCRIBE_TRANSACTION_VERSIONS);

    /** The name by which our own clients introduce themselves in ApiVersions (KIP-511). */
    public static final String OWN_CLIENT_SOFTWARE = "barnabas-java";

    /** The first API key of Barnabas's own APIs. It is far above Apache's numbers, and above those from 10,000 on that Confluent uses. */
    private static final int FIRST_PRIVATE_ID = 30_000;

    private static final ApiKeys[] BY_ID = byId();

    /** The number on the wire. */
    public final short id;
    /** The name as Apache Kafka logs it, such as {@code LeaderAndIsr}. */
    public final String name;
    /** Values from the specification. */
    public final ApiMessageType messageType;
    /** Whether only brokers and controllers of the cluster may send it. */
    public final boolean clusterAction;

    ApiKeys(ApiMessageType messageType) {
        this(messageType, false);
    }

    ApiKeys(ApiMessageType messageType, boolean clusterAction) {
        this.id = messageType.apiKey();
        this.name = messageType.apiName();
        this.messageType = messageType;
        this.clusterAction = clusterAction;
    }

    private static ApiKeys[] byId() {
        ApiKeys[] table = new ApiKeys[values()[values().length - 1].id + 1];
        for (ApiKeys api : values()) {
            table[api.id] = api;
        }
        return table;
    }

    /** Whether an API has this number. */
    public static boolean hasId(int id) {
        return id >= 0 && id < BY_ID.length && BY_ID[id] != null;
    }

    /**
     * Returns the API with this number.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static ApiKeys forId(int id) {
        if (!hasId(id)) {
            throw new IllegalArgumentException("Unexpected API key " + id);
        }
        return BY_ID[id];
    }

    /** Whether only Barnabas has it. Brokers advertise such an API only to {@link #OWN_CLIENT_SOFTWARE}. */
    public boolean isPrivate() {
        return id >= FIRST_PRIVATE_ID;
    }

    /** First version of the spec. */
    public short oldestVersion() {
        return messageType.lowestSupportedVersion();
    }

    /** Last version of the spec, even an unstable one. */
    public short latestVersion() {
        return messageType.highestSupportedVersion();
    }

    /** Whether the spec marks the version as deprecated. */
    public boolean isVersionDeprecated(short version) {
        return version >= messageType.lowestDeprecatedVersion() && version <= messageType.highestDeprecatedVersion();
    }

    /** The version of the request header: 1, or 2 with tagged fields; 0 only before ControlledShutdown 1. */
    public short requestHeaderVersion(short version) {
        if (this == CONTROLLED_SHUTDOWN && version == 0) {
            return 0;
        }
        return (short) (version >= messageType.firstFlexibleRequestVersion() ? 2 : 1);
    }

    /**
     * The version of the response header: 0, or 1 with tagged fields. ApiVersions keeps 0: its response must be
     * readable for a client that does not know yet which version the broker answers in.
     */
    public short responseHeaderVersion(short version) {
        if (this == API_VERSIONS) {
            return 0;
        }
        return (short) (version >= messageType.firstFlexibleResponseVersion() ? 1 : 0);
    }

    /** The APIs a broker of Apache Kafka 3.9 knows in ZooKeeper mode. */
    public static Set<ApiKeys> zkBrokerApis() {
        // The specifications of these two come from Kafka 4, which knows no such broker.
        EnumSet<ApiKeys> apis = EnumSet.of(CONSUMER_GROUP_HEARTBEAT, CONSUMER_GROUP_DESCRIBE);
        for (ApiKeys api : values()) {
            if (api.messageType.listeners().contains(ApiMessageType.ListenerType.ZK_BROKER)) {
                apis.add(api);
            }
        }
        return apis;
    }
}
