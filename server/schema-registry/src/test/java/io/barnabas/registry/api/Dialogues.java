package io.barnabas.registry.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.http.HostNames;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.registry.access.Cors;
import io.barnabas.registry.config.RegistryConfig;
import io.barnabas.registry.election.Identity;
import io.barnabas.registry.election.Leader;
import io.barnabas.registry.model.Content;
import io.barnabas.registry.model.Contract;
import io.barnabas.registry.model.SchemaVersion;
import io.barnabas.registry.model.Subject;
import io.barnabas.registry.storage.Change;
import io.barnabas.registry.storage.MemoryTopic;
import io.barnabas.registry.storage.Store;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;

/** A registry without brokers and ports, for tests that are written as requests and answers. */
abstract class Dialogues {
    private static final String RECORD = "{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"User\\\",\\\"fields\\\":[%s]}";
    private static final String LONG = "{\\\"name\\\":\\\"id\\\",\\\"type\\\":\\\"long\\\"}";
    private static final String TEXT = "{\\\"name\\\":\\\"id\\\",\\\"type\\\":\\\"string\\\"}";
    private static final String OPTIONAL =
            LONG + ",{\\\"name\\\":\\\"mail\\\",\\\"type\\\":[\\\"null\\\",\\\"string\\\"],\\\"default\\\":null}";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final MemoryTopic[] created = new MemoryTopic[1];
    final Store store = MemoryTopic.newStore(created);
    final MemoryTopic topic = created[0];
    private RegistrySite site = newSite(Map.of());

    /** Continues with other settings and the same topic. */
    void restartWith(Map<String, String> settings) {
        site.close();
        site = newSite(settings);
    }

    private RegistrySite newSite(Map<String, String> settings) {
        RegistryConfig config = new RegistryConfig(settings);
        Router router = new Router();
        Leader self = new Leader(new Identity("http", "a", 1, true), true);
        RestApi.addRoutes(router, store, new LeaderGate(timeoutMs -> Optional.of(self), store, () -> null), config);
        new MetadataRoutes("cluster", "group").addTo(router);
        router.complete();
        return new RegistrySite(router, new Cors("", "", new HostNames(List.of())), config.responseHeaders(), null);
    }

    @AfterEach
    void close() {
        site.close();
    }

    /**
     * Sends each request and compares the answer. USER1 stands for a schema, USER2 for a compatible one, and OTHER for one that is
     * not compatible. A backtick is a quote inside a schema. An expected answer that begins with three dots names only some fields. GUIDs count if it has one.
     */
    void play(String dialogue) throws Exception {
        String[] lines = dialogue.replace("USER1", "\"schema\":\"" + RECORD.formatted(LONG) + "\"")
                .replace("USER2", "\"schema\":\"" + RECORD.formatted(OPTIONAL) + "\"")
                .replace("OTHER", "\"schema\":\"" + RECORD.formatted(TEXT) + "\"")
                .replace("`", "\\\"")
                .split("\n");
        for (int i = 0; i < lines.length; i += 2) {
            String[] request = lines[i].split(" ", 3);
            String[] expected = lines[i + 1].trim().split(" ", 2);
            Response response = send(request[0], request[1], request.length > 2 ? request[2] : "");
            String answer = text(response);
            assertEquals(expected[0], Integer.toString(response.status()), lines[i] + " -> " + answer);
            boolean isPart = expected[1].startsWith("...");
            JsonNode wanted = JSON.readTree(expected[1].substring(isPart ? "...".length() : 0));
            JsonNode actual = JSON.readTree(answer);
            if (isPart) {
                ((ObjectNode) actual)
                        .retain(wanted.propertyStream().map(Map.Entry::getKey).toList());
            } else if (!expected[1].contains("guid")) {
                actual.findParents("guid").forEach(parent -> ((ObjectNode) parent).remove("guid"));
            }
            assertEquals(wanted, actual, lines[i] + " -> " + answer);
        }
    }

    /** Writes a version as another registry would. */
    void stored(String subject, int version, int id, String type, String text) {
        Content content = new Content(type, text, List.of(), Contract.NONE);
        Change change = Change.put(new SchemaVersion(Subject.parse(subject), version, id, null, content));
        store.write(() -> new Store.Decision<>(List.of(change), null));
    }

    Response send(String method, String uri, String content) throws Exception {
        CompletableFuture<Response> response = new CompletableFuture<>();
        QueryStringDecoder decoder = new QueryStringDecoder(uri);
        site.handle(
                new Request(
                        method,
                        uri,
                        decoder.path(),
                        decoder.parameters(),
                        name -> null,
                        InetAddress.getLoopbackAddress(),
                        0,
                        null,
                        content.getBytes(UTF_8)),
                response::complete);
        return response.get();
    }

    static String text(Response response) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        while (response.body().writePart(out)) {
            // The next part follows.
        }
        return out.toString(UTF_8);
    }
}
