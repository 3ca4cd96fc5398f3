package io.barnabas.server.handler.admin;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AlterReplicaLogDirsRequestData;
import io.barnabas.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import io.barnabas.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import io.barnabas.common.message.AlterReplicaLogDirsResponseData;
import io.barnabas.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import io.barnabas.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.replica.ReplicaManager;
import java.util.Map;
import java.util.TreeMap;

/** AlterReplicaLogDirs 0 to 2 (KIP-113): moves replicas of this broker to others of its log directories. */
public final class AlterReplicaLogDirsHandler implements RequestHandler<AlterReplicaLogDirsRequestData> {
    private final ReplicaManager replicaManager;

    public AlterReplicaLogDirsHandler(ReplicaManager replicaManager) {
        this.replicaManager = replicaManager;
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.ALTER_REPLICA_LOG_DIRS;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, AlterReplicaLogDirsRequestData request) {
        Permissions.requireCluster(context, AclOperation.ALTER);
        replicaManager.alterReplicaLogDirs(wanted(request), outcomes -> context.respond(response(outcomes)));
    }

    @Override
    public ApiMessage errorResponse(
            AlterReplicaLogDirsRequestData request, short version, Errors error, String message) {
        Map<TopicPartition, Errors> outcomes = new TreeMap<>();
        wanted(request).keySet().forEach(partition -> outcomes.put(partition, error));
        return response(outcomes);
    }

    /** The directory for each replica. */
    static Map<TopicPartition, String> wanted(AlterReplicaLogDirsRequestData request) {
        Map<TopicPartition, String> wanted = new TreeMap<>();
        for (AlterReplicaLogDir dir : request.dirs()) {
            for (AlterReplicaLogDirTopic topic : dir.topics()) {
                topic.partitions().forEach(index -> wanted.put(new TopicPartition(topic.name(), index), dir.path()));
            }
        }
        return wanted;
    }

    /** Builds a response with a result for each replica. */
    static AlterReplicaLogDirsResponseData response(Map<TopicPartition, Errors> outcomes) {
        Map<String, AlterReplicaLogDirTopicResult> topics = new TreeMap<>();
        outcomes.forEach((tp, error) -> topics.computeIfAbsent(
                        tp.topic(), name -> new AlterReplicaLogDirTopicResult().setTopicName(name))
                .partitions()
                .add(new AlterReplicaLogDirPartitionResult()
                        .setPartitionIndex(tp.partition())
                        .setErrorCode(error.code())));
        AlterReplicaLogDirsResponseData response = new AlterReplicaLogDirsResponseData();
        response.results().addAll(topics.values());
        return response;
    }
}
