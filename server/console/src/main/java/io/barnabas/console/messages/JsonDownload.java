package io.barnabas.console.messages;

import io.barnabas.common.Json;
import io.barnabas.common.search.JsonLines;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.MessageDecoder;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes one JSON object for each message of a download.
 *
 * @param decoder null for the exact bytes, as text or in Base64
 */
record JsonDownload(MessageDecoder decoder) implements DownloadFormat {
    @Override
    public String contentType() {
        return "application/x-ndjson";
    }

    @Override
    public String fileEnding() {
        return decoder == null ? ".jsonl" : ".decoded.jsonl";
    }

    @Override
    public String header() {
        return "";
    }

    @Override
    public String message(Message message) {
        return JsonLines.line(null, message, decoder);
    }

    @Override
    public String note(String note) {
        return Json.text(Map.of("note", note)) + "\n";
    }

    @Override
    public String problem(String problem, Map<Integer, Long> nextOffsets) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("problem", problem);
        line.put("nextOffsets", nextOffsets);
        return Json.text(line) + "\n";
    }
}
