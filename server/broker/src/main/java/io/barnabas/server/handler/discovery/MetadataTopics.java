package io.barnabas.server.handler.discovery;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.PartitionImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.handler.RequestContext;
import java.util.ArrayList;
import java.util.List;

/** Describes topics for the response to one Metadata request. */
final class MetadataTopics {
    private static final int NO_LEADER = -1;
    private static final short FIRST_VERSION_WITH_LISTENER_NOT_FOUND = 6;

    private final MetadataImage image;
    private final RequestContext context;
    private final String listenerName;
    private final short version;
    private final boolean withAuthorizedOperations;

    MetadataTopics(MetadataImage image, RequestContext context, boolean withAuthorizedOperations) {
        this.image = image;
        this.context = context;
        this.listenerName = context.listenerName();
        this.version = context.apiVersion();
        this.withAuthorizedOperations = withAuthorizedOperations;
    }

    /** Describes a topic that exists. */
    MetadataResponseTopic describe(TopicImage topic) {
        MetadataResponseTopic response = named(topic.name()).setTopicId(topic.topicId());
        List<MetadataResponsePartition> partitions =
                new ArrayList<>(topic.partitions().size());
        topic.partitions().forEach(partition -> partitions.add(describe(partition)));
        return response.setPartitions(partitions);
    }

    /** Returns the entry for a topic that does not exist or cannot be described. */
    MetadataResponseTopic failed(String name, Errors error) {
        return named(name).setErrorCode(error.code());
    }

    /** Returns the entry for a topic id that does not exist, or whose name the client may not see. */
    MetadataResponseTopic failed(Uuid topicId, Errors error) {
        return new MetadataResponseTopic().setName(null).setTopicId(topicId).setErrorCode(error.code());
    }

    /** Returns the entry for a topic that the client may not see or create. The response does not tell whether it exists. */
    MetadataResponseTopic refused(String name) {
        return new MetadataResponseTopic().setName(name).setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    private MetadataResponseTopic named(String name) {
        MetadataResponseTopic response = new MetadataResponseTopic().setName(name);
        if (version >= 1) {
            response.setIsInternal(InternalTopics.contains(name));
        }
        return withAuthorizedOperations
                ? response.setTopicAuthorizedOperations(context.authorizedOperations(ResourceType.TOPIC, name))
                : response;
    }

    private MetadataResponsePartition describe(PartitionImage state) {
        BrokerRegistration leader = image.brokers().get(state.leader());
        boolean reachable = leader != null && leader.endPoint(listenerName).isPresent();
        MetadataResponsePartition response = new MetadataResponsePartition()
                .setPartitionIndex(state.partitionIndex())
                .setErrorCode(errorOf(state, leader, reachable).code())
                .setLeaderId(reachable ? state.leader() : NO_LEADER)
                .setReplicaNodes(reachableOf(state.replicas()))
                .setIsrNodes(reachableOf(state.isr()));
        if (version >= 7) {
            response.setLeaderEpoch(state.leaderEpoch());
        }
        return version >= 5 ? response.setOfflineReplicas(offline(state)) : response;
    }

    private Errors errorOf(PartitionImage state, BrokerRegistration leader, boolean reachable) {
        if (reachable) {
            // Clients of version 0 learn from this error that some replicas are left out.
            boolean complete = version > 0 || state.replicas().stream().allMatch(this::isReachable);
            return complete ? Errors.NONE : Errors.REPLICA_NOT_AVAILABLE;
        }
        boolean otherListenerOnly = leader != null && version >= FIRST_VERSION_WITH_LISTENER_NOT_FOUND;
        return otherListenerOnly ? Errors.LISTENER_NOT_FOUND : Errors.LEADER_NOT_AVAILABLE;
    }

    /** Removes unreachable brokers for version 0, whose clients cannot handle brokers that are not listed. */
    private List<Integer> reachableOf(List<Integer> brokers) {
        if (version > 0) {
            return brokers;
        }
        return brokers.stream().filter(this::isReachable).toList();
    }

    /** Replicas whose log directory failed, and those whose broker is not there. */
    private List<Integer> offline(PartitionImage state) {
        List<Integer> offline = null;
        for (int replica : state.replicas()) {
            if (!isReachable(replica) && !state.offlineReplicas().contains(replica)) {
                if (offline == null) {
                    offline = new ArrayList<>(state.offlineReplicas());
                }
                offline.add(replica);
            }
        }
        return offline == null ? state.offlineReplicas() : offline;
    }

    private boolean isReachable(int brokerId) {
        BrokerRegistration broker = image.brokers().get(brokerId);
        return broker != null && broker.endPoint(listenerName).isPresent();
    }
}
