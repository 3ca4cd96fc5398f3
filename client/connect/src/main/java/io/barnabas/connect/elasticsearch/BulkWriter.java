package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.connect.elasticsearch.BulkAction.Mode;
import io.barnabas.connect.elasticsearch.SearchClient.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Sends bulk requests, and decides about each action by its own result. */
final class BulkWriter {
    /** Requests only the fields that are used, which makes the response ten times smaller. */
    private static final String PATH = "/_bulk?filter_path=items.*.status,items.*.error";
    /** A response has the stored version only in this text, and no request returns that of a deleted document. */
    private static final Pattern STORED_VERSION =
            Pattern.compile("current version \\[(\\d+)] is higher than the one provided \\[\\d+]$");

    private final SearchClient client;
    private final RefusedRecords refused;
    private final DeferredActions deferred;
    private final Consumer<SinkRecord> done;
    private final ConflictLogger outdated = new ConflictLogger("were skipped, because the document has the same or a"
            + " higher version than their header. This is normal after a restart.");
    private final ConflictLogger repeated = new ConflictLogger(
            "were skipped, because the document with their id has the same values. This is normal after a restart.");
    private final ConflictLogger renamed = new ConflictLogger("got a longer id, because their position is the id of"
            + " another document. This is normal if the topic was created again. Otherwise they are duplicates: check"
            + " that the connector may read the index.");

    /** @param done gets each record that Connect need not pass again */
    BulkWriter(SearchClient client, RefusedRecords refused, DeferredActions deferred, Consumer<SinkRecord> done) {
        this.client = client;
        this.refused = refused;
        this.deferred = deferred;
        this.done = done;
    }

    /**
     * Sends actions with one request for each index, because a server can forbid actions that name their index.
     *
     * @throws UnavailableException if some actions must be sent again
     * @throws ConnectException if the task cannot continue
     */
    void write(List<BulkAction> actions) throws UnavailableException {
        for (List<BulkAction> ofIndex : actions.stream()
                .collect(Collectors.groupingBy(BulkAction::index, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            send(ofIndex);
        }
    }

    /**
     * If the server refuses the request as a whole, its halves are sent, until the action that is too large or invalid
     * is alone.
     */
    private void send(List<BulkAction> actions) throws UnavailableException {
        List<byte[]> body = actions.stream()
                .flatMap(action -> Stream.of(action.command(), action.source()))
                .filter(line -> line.length > 0)
                .toList();
        Response response =
                client.send("POST", SearchClient.path(actions.get(0).index()) + PATH, "application/x-ndjson", body);
        int status = response.status();
        if (DocumentErrors.isCausedByDocument(status, response.body().path("error"))) {
            if (actions.size() == 1) {
                refuse(actions.get(0), status, response.body().path("error"));
                return;
            }
            int half = actions.size() / 2;
            send(actions.subList(0, half));
            send(actions.subList(half, actions.size()));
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
        List<BulkAction> taken = new ArrayList<>();
        String reason = null;
        for (int i = 0; i < actions.size(); i++) {
            BulkAction action = actions.get(i);
            JsonNode item = items.get(i).elements().next();
            int status = item.path("status").asInt();
            JsonNode error = item.path("error");
            if (waiting.contains(action.document())) {
                continue;
            }
            if (status / 100 == 2 || status == 404 && action.deletes()) {
                deferred.remove(action.document());
                done.accept(action.record());
            } else if (status == 409 && action.mode() == Mode.CREATE_AT_POSITION) {
                taken.add(action);
            } else if (status == 409 && settleConflict(action, error)) {
                done.accept(action.record());
            } else if (status == 409 || SearchClient.isTemporary(status)) {
                waiting.add(action.document());
                reason = SearchClient.reason(status, error);
            } else if (DocumentErrors.isCausedByDocument(status, error)) {
                refuse(action, status, error);
            } else {
                throw new Response(response.server(), status, item).failure("document " + action.document());
            }
        }
        if (!taken.isEmpty()) {
            writeUnderOtherIds(taken);
        }
        if (reason != null) {
            throw new UnavailableException(
                    response.server() + " did not store " + waiting.size() + " documents yet: " + reason);
        }
    }

    /** Returns false if the same action must be sent again. */
    private boolean settleConflict(BulkAction action, JsonNode error) {
        if (action.mode() == Mode.REPLACE_BY_OFFSET) {
            Matcher version = STORED_VERSION.matcher(error.path("reason").asText());
            if (!version.find()) {
                return false;
            }
            deferred.add(action, Long.parseLong(version.group(1)));
        } else if (action.mode() == Mode.REPLACE_BY_HEADER) {
            outdated.add(action);
        }
        return action.mode() != Mode.UPDATE;
    }

    private void writeUnderOtherIds(List<BulkAction> taken) throws UnavailableException {
        List<BulkAction> others = TakenIds.withOtherIds(client, taken);
        Set<SinkRecord> different = Collections.newSetFromMap(new IdentityHashMap<>());
        others.forEach(action -> different.add(action.record()));
        for (BulkAction action : taken) {
            if (!different.contains(action.record())) {
                repeated.add(action);
                done.accept(action.record());
            }
        }
        write(others);
        others.forEach(renamed::add);
    }

    private void refuse(BulkAction action, int status, JsonNode error) {
        refused.add(action.record(), "The server refused it: " + SearchClient.reason(status, error) + ".");
        deferred.forget(action);
        done.accept(action.record());
    }
}
