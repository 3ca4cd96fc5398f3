package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.connect.elasticsearch.SearchClient.Response;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Sends bulk requests, and decides about each action by its own result. */
final class BulkWriter {
    /** Requests only the fields that are used, which makes the response ten times smaller. */
    private static final String PATH = "/_bulk?filter_path=items.*.status,items.*.error";

    private final SearchClient client;
    private final RefusedRecords refused;
    private final VersionConflictLogger conflicts = new VersionConflictLogger();
    private final Consumer<SinkRecord> done;

    /** @param done gets each record that needs no further attempt */
    BulkWriter(SearchClient client, RefusedRecords refused, Consumer<SinkRecord> done) {
        this.client = client;
        this.refused = refused;
        this.done = done;
    }

    /**
     * Sends actions with one request. If the server refuses the request as a whole, its halves are sent, until the action that is
     * too large or invalid is alone.
     *
     * @throws UnavailableException if some actions must be sent again
     * @throws ConnectException if the task cannot continue
     */
    void write(List<BulkAction> actions) throws UnavailableException {
        if (actions.isEmpty()) {
            return;
        }
        List<byte[]> body = actions.stream().map(BulkAction::lines).toList();
        Response response = client.send("POST", PATH, "application/x-ndjson", body);
        int status = response.status();
        if (DocumentErrors.isCausedByDocument(status, response.body().path("error"))) {
            if (actions.size() == 1) {
                refuse(actions.get(0), status, response.body().path("error"));
                return;
            }
            int half = actions.size() / 2;
            write(actions.subList(0, half));
            write(actions.subList(half, actions.size()));
            return;
        }
        JsonNode items = response.body().path("items");
        if (status != 200) {
            throw response.failure("to store documents");
        }
        if (items.size() != actions.size()) {
            throw new ConnectException(response.server() + " is not a server of Elasticsearch or OpenSearch: it did not"
                    + " answer a bulk request with one result for each action.");
        }
        handleResults(response, actions, items);
    }

    private void handleResults(Response response, List<BulkAction> actions, JsonNode items)
            throws UnavailableException {
        // Later actions for the same document are retried too. Otherwise an older action could overwrite them.
        Set<String> waiting = new HashSet<>();
        String reason = null;
        for (int i = 0; i < actions.size(); i++) {
            BulkAction action = actions.get(i);
            Map.Entry<String, JsonNode> item =
                    items.get(i).properties().iterator().next();
            int status = item.getValue().path("status").asInt();
            if (waiting.contains(action.document())) {
                continue;
            }
            if (SearchClient.isTemporary(status) || status == 409 && !action.versioned()) {
                waiting.add(action.document());
                reason = SearchClient.reason(status, item.getValue().path("error"));
            } else if (DocumentErrors.isCausedByDocument(status, item.getValue().path("error"))) {
                refuse(action, status, item.getValue().path("error"));
            } else if (status < 300
                    || status == 409
                    || status == 404 && item.getKey().equals("delete")) {
                if (status == 409) {
                    conflicts.add(action);
                }
                done.accept(action.record());
            } else {
                throw new Response(response.server(), status, item.getValue()).failure("document " + action.document());
            }
        }
        if (reason != null) {
            throw new UnavailableException(
                    response.server() + " did not store " + waiting.size() + " documents yet: " + reason);
        }
    }

    private void refuse(BulkAction action, int status, JsonNode error) {
        refused.add(action.record(), "The server refused it: " + SearchClient.reason(status, error) + ".");
        done.accept(action.record());
    }
}
