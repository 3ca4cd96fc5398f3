package io.barnabas.server.handler;

import io.barnabas.common.Uuid;
import io.barnabas.common.protocol.ApiKeys;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclBinding;

/**
 * Every API in every version, asked by clients with one or two permissions. The answers can come from any broker in which
 * the topics t and hidden exist, and the group g can be created.
 */
public final class PermissionMatrix {
    /** In the order of their requests. The group still exists for the first client that may delete it. */
    public static final List<String> CLIENTS = List.of(
            "nobody",
            "topic_Read",
            "topic_Write",
            "topic_Create",
            "topic_Delete",
            "topic_Alter",
            "topic_Describe",
            "topic_DescribeConfigs",
            "topic_AlterConfigs",
            "topic_All",
            "group_Read",
            "group_Delete",
            "group_Describe",
            "group_All",
            "txid_Write",
            "txid_Describe",
            "txid_All",
            "cluster_Create",
            "cluster_ClusterAction",
            "cluster_DescribeConfigs",
            "cluster_AlterConfigs",
            "cluster_IdempotentWrite",
            "cluster_Alter",
            "cluster_Describe",
            "cluster_All",
            "both_TxWrite_TopicWrite",
            "both_TxWrite_GroupRead",
            "both_GroupRead_TopicRead",
            "both_GroupDescribe_TopicDescribe");

    private final RecordedRequests requests;
    private final RecordedResponses responses;

    /** Sends a request in the name of a client. */
    @FunctionalInterface
    public interface Sender {
        /** @return the response without its header */
        ByteBuffer send(String client, ApiKeys api, short version, ByteBuf request);
    }

    /** @param topicIds the ids of the topics t and hidden */
    public PermissionMatrix(Map<String, Uuid> topicIds) throws IOException {
        Map<String, Uuid> ids = new LinkedHashMap<>(topicIds);
        ids.put("unknown-id", new Uuid(8, 8));
        this.requests = new RecordedRequests(ids);
        this.responses = new RecordedResponses(ids);
    }

    /** The permissions of a client, for a broker with an authorizer. */
    public static List<AclBinding> acls(String client) {
        return new NamedClient(client).acls("User:" + client);
    }

    /** Asks everything. Returns the answers in the notation of the recording, by request, version and client. */
    public Map<String, String> sendRequest(Sender sender) throws IOException, ReflectiveOperationException {
        Map<String, String> all = new LinkedHashMap<>();
        for (RecordedApi recorded : RecordedApi.readAll()) {
            for (short version = recorded.first(); version <= recorded.last(); version++) {
                ByteBuf request = requests.encode(recorded.api(), recorded.variant(), recorded.versions(), version);
                for (String client : CLIENTS) {
                    ByteBuffer response = sender.send(client, recorded.api(), version, request.copy());
                    all.put(name(recorded, version, client), responses.describe(recorded.api(), response, version));
                }
            }
        }
        return all;
    }

    /** What Apache's broker answered when the recording was made. */
    static Map<String, String> recorded() throws IOException {
        Map<String, String> all = new LinkedHashMap<>();
        for (RecordedApi recorded : RecordedApi.readAll()) {
            for (short version = recorded.first(); version <= recorded.last(); version++) {
                for (String client : CLIENTS) {
                    all.put(name(recorded, version, client), recorded.responseTo(client));
                }
            }
        }
        return all;
    }

    private static String name(RecordedApi recorded, short version, String client) {
        return recorded.variant() + " v" + version + " " + client;
    }

    /** The requests with different answers, for a person to read. */
    public static List<String> differences(Map<String, String> expected, Map<String, String> actual) {
        return expected.keySet().stream()
                .filter(request -> !expected.get(request).equals(actual.get(request)))
                .map(request ->
                        request + "\n  expected " + expected.get(request) + "\n  but was  " + actual.get(request))
                .toList();
    }
}
