package io.barnabas.server.handler;

import io.barnabas.common.protocol.ApiKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Apache's broker answered to one request in a range of versions.
 *
 * @param variant the API's name and what is special about the request
 * @param versions the versions as the recording writes them, for example {@code v0-3}
 * @param responses by client; "others" are all that are not named
 */
record RecordedApi(
        ApiKeys api, String variant, String versions, short first, short last, Map<String, String> responses) {
    private static final Pattern HEADER = Pattern.compile("(([A-Z_]+)[a-z ]*) (v(\\d+)(?:-(\\d+))?)");

    /** The whole recording, in its order. */
    static List<RecordedApi> readAll() throws IOException {
        List<RecordedApi> recorded = new ArrayList<>();
        try (InputStream file = RecordedApi.class.getResourceAsStream("/permissions/recording.txt")) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                Matcher header = HEADER.matcher(line);
                if (header.matches()) {
                    short first = Short.parseShort(header.group(4));
                    recorded.add(new RecordedApi(
                            ApiKeys.valueOf(header.group(2)),
                            header.group(1),
                            header.group(3),
                            first,
                            header.group(5) == null ? first : Short.parseShort(header.group(5)),
                            new HashMap<>()));
                } else if (line.startsWith("  ")) {
                    int colon = line.indexOf(':');
                    for (String client : line.substring(2, colon).split(" ")) {
                        recorded.get(recorded.size() - 1).responses.put(client, line.substring(colon + 2));
                    }
                }
            }
        }
        return recorded;
    }

    String responseTo(String client) {
        String answer = responses.getOrDefault(client, responses.get("others"));
        return answer == null ? responses.get("everybody") : answer;
    }
}
