package io.barnabas.common.protocol;

import java.util.Arrays;

/**
 * The error codes of the protocol, with their names. Clients and tools print the text when a broker sends none.
 * At most one short sentence of a text is Apache Kafka's, because programs match it. The explanations are ours.
 */
public enum Errors {
    UNKNOWN_SERVER_ERROR(
            -1,
            "UnknownServerException",
            false,
            "The server experienced an unexpected error when processing the request."),
    NONE(0, null, false, null),
    OFFSET_OUT_OF_RANGE(
            1,
            "OffsetOutOfRangeException",
            false,
            "The requested offset is not within the range of offsets maintained by the server."),
    CORRUPT_MESSAGE(
            2,
            "CorruptRecordException",
            true,
            "This message has failed its CRC checksum or is unusable for another reason, such as a wrong size. Check"
                    + " that every record for a compacted topic has a key. The broker's log has the details."),
    UNKNOWN_TOPIC_OR_PARTITION(
            3, "UnknownTopicOrPartitionException", true, "This server does not host this topic-partition."),
    INVALID_FETCH_SIZE(4, "InvalidFetchSizeException", false, "The requested fetch size is invalid."),
    LEADER_NOT_AVAILABLE(
            5,
            "LeaderNotAvailableException",
            true,
            "There is no leader for this topic-partition as we are in the middle of a leadership election."),
    NOT_LEADER_OR_FOLLOWER(
            6,
            "NotLeaderOrFollowerException",
            true,
            "For requests intended only for the leader, this error indicates that the broker is not the current"
                    + " leader. The partition may also have moved to other brokers. Refresh the metadata and try"
                    + " again."),
    REQUEST_TIMED_OUT(7, "TimeoutException", true, "The request timed out."),
    BROKER_NOT_AVAILABLE(8, "BrokerNotAvailableException", false, "The broker is not available."),
    REPLICA_NOT_AVAILABLE(
            9,
            "ReplicaNotAvailableException",
            true,
            "The replica is not available for the requested topic-partition. It may be offline or moving. Describe"
                    + " the topic to see where its replicas are."),
    MESSAGE_TOO_LARGE(
            10,
            "RecordTooLargeException",
            false,
            "The request included a message larger than the max message size the server will accept."),
    STALE_CONTROLLER_EPOCH(11, "ControllerMovedException", false, "The controller moved to another broker."),
    OFFSET_METADATA_TOO_LARGE(
            12, "OffsetMetadataTooLarge", false, "The metadata field of the offset request was too large."),
    NETWORK_EXCEPTION(13, "NetworkException", true, "The server disconnected before a response was received."),
    COORDINATOR_LOAD_IN_PROGRESS(
            14,
            "CoordinatorLoadInProgressException",
            true,
            "The coordinator is loading and hence can't process requests."),
    COORDINATOR_NOT_AVAILABLE(15, "CoordinatorNotAvailableException", true, "The coordinator is not available."),
    NOT_COORDINATOR(16, "NotCoordinatorException", true, "This is not the correct coordinator."),
    INVALID_TOPIC_EXCEPTION(
            17, "InvalidTopicException", false, "The request attempted to perform an operation on an invalid topic."),
    RECORD_LIST_TOO_LARGE(
            18,
            "RecordBatchTooLargeException",
            false,
            "The request included message batch larger than the configured segment size on the server."),
    NOT_ENOUGH_REPLICAS(
            19,
            "NotEnoughReplicasException",
            true,
            "Messages are rejected since there are fewer in-sync replicas than required."),
    NOT_ENOUGH_REPLICAS_AFTER_APPEND(
            20,
            "NotEnoughReplicasAfterAppendException",
            true,
            "Messages are written to the log, but to fewer in-sync replicas than required."),
    INVALID_REQUIRED_ACKS(
            21, "InvalidRequiredAcksException", false, "Produce request specified an invalid value for required acks."),
    ILLEGAL_GENERATION(22, "IllegalGenerationException", false, "Specified group generation id is not valid."),
    INCONSISTENT_GROUP_PROTOCOL(
            23,
            "InconsistentGroupProtocolException",
            false,
            "The group member's supported protocols are incompatible with those of existing members, or it named"
                    + " none. Give all consumers of the group a common partition.assignment.strategy, and do not"
                    + " share a group id between different kinds of clients."),
    INVALID_GROUP_ID(24, "InvalidGroupIdException", false, "The configured groupId is invalid."),
    UNKNOWN_MEMBER_ID(25, "UnknownMemberIdException", false, "The coordinator is not aware of this member."),
    INVALID_SESSION_TIMEOUT(
            26,
            "InvalidSessionTimeoutException",
            false,
            "The session timeout is not within the range allowed by the broker. Set session.timeout.ms between the"
                    + " broker's group.min.session.timeout.ms and group.max.session.timeout.ms."),
    REBALANCE_IN_PROGRESS(
            27, "RebalanceInProgressException", false, "The group is rebalancing, so a rejoin is needed."),
    INVALID_COMMIT_OFFSET_SIZE(
            28, "InvalidCommitOffsetSizeException", false, "The committing offset data size is not valid."),
    TOPIC_AUTHORIZATION_FAILED(29, "TopicAuthorizationException", false, "Topic authorization failed."),
    GROUP_AUTHORIZATION_FAILED(30, "GroupAuthorizationException", false, "Group authorization failed."),
    CLUSTER_AUTHORIZATION_FAILED(31, "ClusterAuthorizationException", false, "Cluster authorization failed."),
    INVALID_TIMESTAMP(
            32, "InvalidTimestampException", false, "The timestamp of the message is out of acceptable range."),
    UNSUPPORTED_SASL_MECHANISM(
            33,
            "UnsupportedSaslMechanismException",
            false,
            "The broker does not support the requested SASL mechanism."),
    ILLEGAL_SASL_STATE(34, "IllegalSaslStateException", false, "Request is not valid given the current SASL state."),
    UNSUPPORTED_VERSION(35, "UnsupportedVersionException", false, "The version of API is not supported."),
    TOPIC_ALREADY_EXISTS(36, "TopicExistsException", false, "Topic with this name already exists."),
    INVALID_PARTITIONS(37, "InvalidPartitionsException", false, "Number of partitions is below 1."),
    INVALID_REPLICATION_FACTOR(
            38,
            "InvalidReplicationFactorException",
            false,
            "Replication factor is below 1 or larger than the number of available brokers."),
    INVALID_REPLICA_ASSIGNMENT(39, "InvalidReplicaAssignmentException", false, "Replica assignment is invalid."),
    INVALID_CONFIG(40, "InvalidConfigurationException", false, "Configuration is invalid."),
    NOT_CONTROLLER(41, "NotControllerException", true, "This is not the correct controller for this cluster."),
    INVALID_REQUEST(
            42,
            "InvalidRequestException",
            false,
            "The broker cannot accept the request as it was sent. Look for the reason in the broker's log, and check"
                    + " that the client supports this version of the broker."),
    UNSUPPORTED_FOR_MESSAGE_FORMAT(
            43,
            "UnsupportedForMessageFormatException",
            false,
            "The message format version on the broker does not support the request."),
    POLICY_VIOLATION(44, "PolicyViolationException", false, "Request parameters do not satisfy the configured policy."),
    OUT_OF_ORDER_SEQUENCE_NUMBER(
            45, "OutOfOrderSequenceException", false, "The broker received an out of order sequence number."),
    DUPLICATE_SEQUENCE_NUMBER(
            46, "DuplicateSequenceException", false, "The broker received a duplicate sequence number."),
    INVALID_PRODUCER_EPOCH(
            47, "InvalidProducerEpochException", false, "Producer attempted to produce with an old epoch."),
    INVALID_TXN_STATE(
            48,
            "InvalidTxnStateException",
            false,
            "The producer attempted a transactional operation in an invalid state."),
    INVALID_PRODUCER_ID_MAPPING(
            49,
            "InvalidPidMappingException",
            false,
            "The producer attempted to use a producer id which is not currently assigned to its transactional id."),
    INVALID_TRANSACTION_TIMEOUT(
            50,
            "InvalidTxnTimeoutException",
            false,
            "The transaction timeout is larger than the maximum value allowed by the broker. Lower the producer's"
                    + " transaction.timeout.ms, or raise the broker's transaction.max.timeout.ms."),
    CONCURRENT_TRANSACTIONS(
            51,
            "ConcurrentTransactionsException",
            true,
            "The producer attempted to update a transaction while another concurrent operation on the same "
                    + "transaction was ongoing."),
    TRANSACTION_COORDINATOR_FENCED(
            52,
            "TransactionCoordinatorFencedException",
            false,
            "The transaction marker was refused because a newer coordinator has taken over. That coordinator"
                    + " completes the transaction."),
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED(
            53, "TransactionalIdAuthorizationException", false, "Transactional Id authorization failed."),
    SECURITY_DISABLED(54, "SecurityDisabledException", false, "Security features are disabled."),
    OPERATION_NOT_ATTEMPTED(
            55,
            "OperationNotAttemptedException",
            false,
            "The broker did not attempt to execute this operation. Fix the error of the other operation in the same"
                    + " request, then send this one again."),
    KAFKA_STORAGE_ERROR(56, "KafkaStorageException", true, "Disk error when trying to access log file on the disk."),
    LOG_DIR_NOT_FOUND(
            57,
            "LogDirNotFoundException",
            false,
            "The user-specified log directory is not found in the broker config."),
    SASL_AUTHENTICATION_FAILED(58, "SaslAuthenticationException", false, "SASL Authentication failed."),
    UNKNOWN_PRODUCER_ID(
            59,
            "UnknownProducerIdException",
            false,
            "The partition has no state for this producer id. A partition forgets a producer that has been idle for"
                    + " long, or whose records were deleted. The producer needs a new id or epoch to go on."),
    REASSIGNMENT_IN_PROGRESS(60, "ReassignmentInProgressException", false, "A partition reassignment is in progress."),
    DELEGATION_TOKEN_AUTH_DISABLED(
            61, "DelegationTokenDisabledException", false, "Delegation Token feature is not enabled."),
    DELEGATION_TOKEN_NOT_FOUND(
            62, "DelegationTokenNotFoundException", false, "Delegation Token is not found on server."),
    DELEGATION_TOKEN_OWNER_MISMATCH(
            63, "DelegationTokenOwnerMismatchException", false, "Specified Principal is not valid Owner/Renewer."),
    DELEGATION_TOKEN_REQUEST_NOT_ALLOWED(
            64,
            "UnsupportedByAuthenticationException",
            false,
            "Delegation Token requests are not allowed on this connection. Log in with a client certificate, or with"
                    + " SASL credentials that are not a token."),
    DELEGATION_TOKEN_AUTHORIZATION_FAILED(
            65, "DelegationTokenAuthorizationException", false, "Delegation Token authorization failed."),
    DELEGATION_TOKEN_EXPIRED(66, "DelegationTokenExpiredException", false, "Delegation Token is expired."),
    INVALID_PRINCIPAL_TYPE(67, "InvalidPrincipalTypeException", false, "Supplied principalType is not supported."),
    NON_EMPTY_GROUP(68, "GroupNotEmptyException", false, "The group is not empty."),
    GROUP_ID_NOT_FOUND(69, "GroupIdNotFoundException", false, "The group id does not exist."),
    FETCH_SESSION_ID_NOT_FOUND(70, "FetchSessionIdNotFoundException", true, "The fetch session ID was not found."),
    INVALID_FETCH_SESSION_EPOCH(71, "InvalidFetchSessionEpochException", true, "The fetch session epoch is invalid."),
    LISTENER_NOT_FOUND(
            72,
            "ListenerNotFoundException",
            true,
            "There is no listener on the leader broker that matches the listener on which metadata request was "
                    + "processed."),
    TOPIC_DELETION_DISABLED(73, "TopicDeletionDisabledException", false, "Topic deletion is disabled."),
    FENCED_LEADER_EPOCH(
            74,
            "FencedLeaderEpochException",
            true,
            "The leader epoch in the request is older than the epoch on the broker."),
    UNKNOWN_LEADER_EPOCH(
            75,
            "UnknownLeaderEpochException",
            true,
            "The leader epoch in the request is newer than the epoch on the broker."),
    UNSUPPORTED_COMPRESSION_TYPE(
            76,
            "UnsupportedCompressionTypeException",
            false,
            "The requesting client does not support the compression type of given partition."),
    STALE_BROKER_EPOCH(77, "StaleBrokerEpochException", false, "Broker epoch has changed."),
    OFFSET_NOT_AVAILABLE(
            78,
            "OffsetNotAvailableException",
            true,
            "The leader high watermark has not caught up from a recent leader election. Ask for the offset again in a"
                    + " moment."),
    MEMBER_ID_REQUIRED(
            79,
            "MemberIdRequiredException",
            false,
            "The group member needs to have a valid member id before actually entering a consumer group."),
    PREFERRED_LEADER_NOT_AVAILABLE(
            80, "PreferredLeaderNotAvailableException", true, "The preferred leader was not available."),
    GROUP_MAX_SIZE_REACHED(81, "GroupMaxSizeReachedException", false, "The consumer group has reached its max size."),
    FENCED_INSTANCE_ID(
            82,
            "FencedInstanceIdException",
            false,
            "The broker rejected this static consumer since another consumer with the same group.instance.id has"
                    + " replaced it. Give each running consumer its own group.instance.id."),
    ELIGIBLE_LEADERS_NOT_AVAILABLE(
            83, "EligibleLeadersNotAvailableException", true, "Eligible topic partition leaders are not available."),
    ELECTION_NOT_NEEDED(84, "ElectionNotNeededException", true, "Leader election not needed for topic partition."),
    NO_REASSIGNMENT_IN_PROGRESS(
            85, "NoReassignmentInProgressException", false, "No partition reassignment is in progress."),
    GROUP_SUBSCRIBED_TO_TOPIC(
            86,
            "GroupSubscribedToTopicException",
            false,
            "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it."),
    INVALID_RECORD(
            87,
            "org.apache.kafka.common.InvalidRecordException",
            false,
            "This record has failed the validation on broker and hence will be rejected."),
    UNSTABLE_OFFSET_COMMIT(
            88, "UnstableOffsetCommitException", true, "There are unstable offsets that need to be cleared."),
    THROTTLING_QUOTA_EXCEEDED(89, "ThrottlingQuotaExceededException", true, "The throttling quota has been exceeded."),
    PRODUCER_FENCED(
            90,
            "ProducerFencedException",
            false,
            "There is a newer producer with the same transactionalId which fences the current one."),
    RESOURCE_NOT_FOUND(
            91, "ResourceNotFoundException", false, "A request illegally referred to a resource that does not exist."),
    DUPLICATE_RESOURCE(
            92, "DuplicateResourceException", false, "A request illegally referred to the same resource twice."),
    UNACCEPTABLE_CREDENTIAL(
            93,
            "UnacceptableCredentialException",
            false,
            "Requested credential would not meet criteria for acceptability."),
    INCONSISTENT_VOTER_SET(
            94,
            "InconsistentVoterSetException",
            false,
            "Indicates that the either the sender or recipient of a voter-only request is not one of the expected "
                    + "voters."),
    INVALID_UPDATE_VERSION(95, "InvalidUpdateVersionException", false, "The given update version was invalid."),
    FEATURE_UPDATE_FAILED(
            96,
            "FeatureUpdateFailedException",
            false,
            "Unable to update finalized features due to an unexpected server error."),
    PRINCIPAL_DESERIALIZATION_FAILURE(
            97,
            "PrincipalDeserializationException",
            false,
            "Request principal deserialization failed during forwarding. Check that all brokers and controllers use"
                    + " the same principal.builder.class."),
    SNAPSHOT_NOT_FOUND(98, "SnapshotNotFoundException", false, "Requested snapshot was not found."),
    POSITION_OUT_OF_RANGE(
            99,
            "PositionOutOfRangeException",
            false,
            "Requested position is not greater than or equal to zero, and less than the size of the snapshot."),
    UNKNOWN_TOPIC_ID(100, "UnknownTopicIdException", true, "This server does not host this topic ID."),
    DUPLICATE_BROKER_REGISTRATION(
            101, "DuplicateBrokerRegistrationException", false, "This broker ID is already in use."),
    BROKER_ID_NOT_REGISTERED(102, "BrokerIdNotRegisteredException", false, "The given broker ID was not registered."),
    INCONSISTENT_TOPIC_ID(
            103, "InconsistentTopicIdException", true, "The log's topic ID did not match the topic ID in the request."),
    INCONSISTENT_CLUSTER_ID(
            104,
            "InconsistentClusterIdException",
            false,
            "The clusterId in the request does not match that found on the server."),
    TRANSACTIONAL_ID_NOT_FOUND(
            105, "TransactionalIdNotFoundException", false, "The transactionalId could not be found."),
    FETCH_SESSION_TOPIC_ID_ERROR(
            106, "FetchSessionTopicIdException", true, "The fetch session encountered inconsistent topic ID usage."),
    INELIGIBLE_REPLICA(
            107, "IneligibleReplicaException", false, "The new ISR contains at least one ineligible replica."),
    NEW_LEADER_ELECTED(
            108,
            "NewLeaderElectedException",
            false,
            "The AlterPartition request successfully updated the partition state but the leader has changed."),
    OFFSET_MOVED_TO_TIERED_STORAGE(
            109, "OffsetMovedToTieredStorageException", false, "The requested offset is moved to tiered storage."),
    FENCED_MEMBER_EPOCH(
            110,
            "FencedMemberEpochException",
            false,
            "The member epoch is fenced by the group coordinator. The consumer has lost its assignment and has to"
                    + " join as a new member."),
    UNRELEASED_INSTANCE_ID(
            111,
            "UnreleasedInstanceIdException",
            false,
            "The instance ID is still used by another member in the consumer group. Stop the other consumer, or"
                    + " choose a different group.instance.id."),
    UNSUPPORTED_ASSIGNOR(
            112,
            "UnsupportedAssignorException",
            false,
            "The assignor or its version range is not supported by the consumer group."),
    STALE_MEMBER_EPOCH(
            113, "StaleMemberEpochException", false, "The member epoch is stale. Try again after the next heartbeat."),
    MISMATCHED_ENDPOINT_TYPE(
            114, "MismatchedEndpointTypeException", false, "The request was sent to an endpoint of the wrong type."),
    UNSUPPORTED_ENDPOINT_TYPE(
            115, "UnsupportedEndpointTypeException", false, "This endpoint type is not supported yet."),
    UNKNOWN_CONTROLLER_ID(116, "UnknownControllerIdException", false, "This controller ID is not known."),
    UNKNOWN_SUBSCRIPTION_ID(
            117,
            "UnknownSubscriptionIdException",
            false,
            "Client sent a push telemetry request with an invalid or outdated subscription ID."),
    TELEMETRY_TOO_LARGE(
            118,
            "TelemetryTooLargeException",
            false,
            "Client sent a push telemetry request larger than the maximum size the broker will accept."),
    INVALID_REGISTRATION(
            119,
            "InvalidRegistrationException",
            false,
            "The controller has considered the broker registration to be invalid."),
    TRANSACTION_ABORTABLE(
            120,
            "TransactionAbortableException",
            false,
            "The server encountered an error with the transaction. Call abortTransaction(), then send the records"
                    + " again in a new transaction."),
    INVALID_RECORD_STATE(
            121,
            "InvalidRecordStateException",
            false,
            "The record state is invalid. The record was not acknowledged and may be delivered again."),
    SHARE_SESSION_NOT_FOUND(122, "ShareSessionNotFoundException", true, "The share session was not found."),
    INVALID_SHARE_SESSION_EPOCH(123, "InvalidShareSessionEpochException", true, "The share session epoch is invalid."),
    FENCED_STATE_EPOCH(
            124,
            "FencedStateEpochException",
            false,
            "The share coordinator rejected the request because the share-group state epoch did not match."),
    INVALID_VOTER_KEY(
            125, "InvalidVoterKeyException", false, "The voter key doesn't match the receiving replica's key."),
    DUPLICATE_VOTER(126, "DuplicateVoterException", false, "The voter is already part of the set of voters."),
    VOTER_NOT_FOUND(127, "VoterNotFoundException", false, "The voter is not part of the set of voters."),
    INVALID_REGULAR_EXPRESSION(128, "InvalidRegularExpression", false, "The regular expression is not valid."),
    SHARE_SESSION_LIMIT_REACHED(
            133, "ShareSessionLimitReachedException", true, "The limit of share sessions has been reached.");

    private static final Errors[] BY_CODE = byCode();
    private static final String APACHE_EXCEPTIONS = "org.apache.kafka.common.errors.";

    private final short code;
    private final String exception;
    private final boolean retriable;
    private final String message;

    Errors(int code, String exception, boolean retriable, String message) {
        this.code = (short) code;
        this.exception = exception;
        this.retriable = retriable;
        this.message = message;
    }

    private static Errors[] byCode() {
        Errors[] values = values();
        Errors[] table = new Errors[values[values.length - 1].code + 2];
        Arrays.fill(table, UNKNOWN_SERVER_ERROR);
        for (Errors error : values) {
            table[error.code + 1] = error;
        }
        return table;
    }

    /** The number on the wire. */
    public short code() {
        return code;
    }

    /** The default text; for {@link #NONE} the constant's name, as Kafka has it. */
    public String message() {
        return message == null ? name() : message;
    }

    /** Whether trying again unchanged can help. */
    public boolean retriable() {
        return retriable;
    }

    /** The class Apache Kafka's clients throw for this error, which its tools print; null for {@link #NONE}. */
    public String exceptionName() {
        if (exception == null || exception.indexOf('.') >= 0) {
            return exception;
        }
        return APACHE_EXCEPTIONS + exception;
    }

    /** An exception with the default text. */
    public ApiException exception() {
        return exception(null);
    }

    /**
     * An exception with the given text, or with the default one when that is null.
     *
     * @throws IllegalStateException if this is {@link #NONE}
     */
    public ApiException exception(String text) {
        if (this == NONE) {
            throw new IllegalStateException("No exception stands for the absence of an error");
        }
        return new ApiException(this, text == null ? message() : text);
    }

    /** The error with this code. Unknown codes, which newer brokers may send, return {@link #UNKNOWN_SERVER_ERROR}. */
    public static Errors forCode(short code) {
        int index = code + 1;
        return index >= 0 && index < BY_CODE.length ? BY_CODE[index] : UNKNOWN_SERVER_ERROR;
    }

    /** The error of the nearest {@link ApiException} among an exception and its causes, or the unknown one. */
    public static Errors forException(Throwable thrown) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < 10; depth++) {
            if (cause instanceof ApiException api) {
                return api.error();
            }
            cause = cause.getCause();
        }
        return UNKNOWN_SERVER_ERROR;
    }
}
