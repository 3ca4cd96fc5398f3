package io.barnabas.connect.elasticsearch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * One action of a bulk request.
 *
 * @param version counts only in the modes that send one
 * @param source the second line of the action, with its line feed. It is empty if the action deletes the document
 */
record BulkAction(SinkRecord record, String index, String id, Mode mode, long version, byte[] source) {
    private static final int UPDATE_ATTEMPTS = 3;
    /** About the size of the first line without the id. */
    private static final int COMMAND_BYTES = 80;

    /** How an action treats a document that exists. */
    enum Mode {
        /** Leaves it as it is. The id is the position of the record. */
        CREATE_AT_POSITION,
        /** Leaves it as it is. The id has a hash of the document, so both are equal. */
        CREATE_WITH_HASH,
        /** Replaces it, unless its version is higher. The version is at first the offset of the record. */
        REPLACE_BY_OFFSET,
        /** Replaces it if its version is lower. The producer has chosen the version. */
        REPLACE_BY_HEADER,
        /** Changes single fields. Such an action cannot have a version. */
        UPDATE
    }

    /** The index and id, which identify the document. */
    String document() {
        return index + "/" + id;
    }

    boolean deletes() {
        return source.length == 0;
    }

    /** The approximate bytes in a request. */
    int size() {
        return COMMAND_BYTES + id.length() + source.length;
    }

    /** The first line of the action, with its line feed. The path of the request names the index. */
    byte[] command() {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        ObjectNode command =
                switch (mode) {
                    case CREATE_AT_POSITION, CREATE_WITH_HASH -> line.putObject("create");
                    case REPLACE_BY_OFFSET, REPLACE_BY_HEADER ->
                        line.putObject(deletes() ? "delete" : "index")
                                .put("version", version)
                                .put("version_type", mode == Mode.REPLACE_BY_OFFSET ? "external_gte" : "external");
                    case UPDATE ->
                        deletes()
                                ? line.putObject("delete")
                                : line.putObject("update").put("retry_on_conflict", UPDATE_ATTEMPTS);
                };
        command.put("_id", id);
        return (line + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
