package io.barnabas.server.schema;

import io.barnabas.common.Json;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.rest.RestClient;
import io.barnabas.server.config.SchemaRegistryConfig;
import io.barnabas.server.rest.RestServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;

/** Requests schemas from one of several registries that share them. */
final class RegistryServers {
    private static final int SCHEMA_NOT_FOUND = 40403;

    private final List<RestServer> servers;
    private final RestClient client;
    /** The index of the server that responded last. It is tried first. */
    private volatile int preferred;

    /** @throws io.barnabas.common.config.ConfigException if a certificate cannot be read */
    RegistryServers(SchemaRegistryConfig config) {
        this.servers = config.servers();
        this.client = RestClient.of(config.tls(), RestServer.LIMITS);
    }

    /**
     * Whether a schema with this id exists. Blocks. All servers are asked before the answer is no, because one that is not
     * the leader learns of new schemas a little later.
     *
     * @throws IOException if no server answers
     */
    boolean exists(SchemaId id) throws IOException {
        int first = preferred;
        boolean isAnswered = false;
        IOException failure = null;
        for (int i = 0; i < servers.size(); i++) {
            int index = (first + i) % servers.size();
            try {
                boolean exists = exists(servers.get(index), id);
                if (!isAnswered) {
                    preferred = index;
                    isAnswered = true;
                }
                if (exists) {
                    return true;
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        if (isAnswered) {
            return false;
        }
        throw failure;
    }

    private boolean exists(RestServer server, SchemaId id) throws IOException {
        String path = (id.guid() == null ? "/schemas/ids/" : "/schemas/guids/")
                + id
                + (id.subject() == null ? "" : "?subject=" + id.subject());
        RestClient.Response response = server.send(client, "GET", path, null);
        if (response.status() == HttpURLConnection.HTTP_OK) {
            return true;
        }
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND && isSchemaNotFound(response.body(), path)) {
            return false;
        }
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND && id.guid() != null) {
            // An older registry has no GUIDs. A request for any id fails if the address is wrong instead.
            exists(server, SchemaId.of(0));
            return false;
        }
        throw new IOException(server.url() + path + " answers with the HTTP status " + response.status());
    }

    /**
     * Whether the body of a 404 response says that the schema does not exist. A wrong path has the same status, but another error code, or
     * none.
     */
    private static boolean isSchemaNotFound(byte[] body, String path) {
        try {
            Object code = Json.object(body, path).get("error_code");
            return code instanceof Number number && number.intValue() == SCHEMA_NOT_FOUND;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
