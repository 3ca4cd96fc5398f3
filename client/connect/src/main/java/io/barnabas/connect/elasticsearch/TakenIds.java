package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.connect.elasticsearch.SearchClient.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Decides about records whose position is already the id of a document. Such a record is a repetition, or its topic was
 * created again. In the second case it needs another id, because the stored document is that of another record.
 */
final class TakenIds {
    private TakenIds() {}

    /**
     * The actions that store the records which differ from their documents. If the server does not show a document, its
     * record counts as different, because a duplicate does less harm than a loss.
     *
     * @param actions refused actions for one index
     */
    static List<BulkAction> withOtherIds(SearchClient client, List<BulkAction> actions) throws UnavailableException {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        ArrayNode ids = request.putArray("ids");
        actions.forEach(action -> ids.add(action.id()));
        Response response = client.send(
                "POST",
                SearchClient.path(actions.get(0).index()) + "/_mget",
                "application/json",
                List.of(request.toString().getBytes(StandardCharsets.UTF_8)));
        if (response.status() != 200 && response.status() != 403) {
            throw response.failure(
                    "to read documents of index " + actions.get(0).index());
        }
        List<BulkAction> others = new ArrayList<>();
        for (int i = 0; i < actions.size(); i++) {
            BulkAction action = actions.get(i);
            JsonNode stored = response.body().path("docs").path(i);
            if (stored.at("/error/type").asText().equals("no_shard_available_action_exception")) {
                throw new UnavailableException(response.server() + " cannot read " + action.document() + " now");
            }
            if (!contains(stored.path("_source"), SearchClient.parse(action.source()))) {
                String id = action.id() + "+" + UUID.nameUUIDFromBytes(action.source());
                others.add(new BulkAction(
                        action.record(), action.index(), id, BulkAction.Mode.CREATE_WITH_HASH, 0, action.source()));
            }
        }
        return others;
    }

    /** The stored document may have more fields, because ingest pipelines add some. */
    private static boolean contains(JsonNode stored, JsonNode document) {
        return stored.isObject()
                && document.isObject()
                && document.propertyStream().allMatch(field -> field.getValue().equals(stored.get(field.getKey())));
    }
}
