package io.barnabas.connect.elasticsearch;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.opensearch.common.settings.Settings;
import org.opensearch.node.InternalSettingsPreparer;
import org.opensearch.node.Node;
import org.opensearch.node.NodeValidationException;
import org.opensearch.transport.Netty4Plugin;

/** A real server of OpenSearch inside the test's JVM. */
public final class OpenSearchNode extends Node {
    private static final String NAME = "test";

    public OpenSearchNode(Path home) {
        super(
                InternalSettingsPreparer.prepareEnvironment(settings(home), Map.of(), null, () -> NAME),
                List.of(Netty4Plugin.class),
                false);
    }

    /** Starts the server, and returns its URL. */
    public String startAndGetUrl() throws NodeValidationException {
        start();
        int port = injector()
                .getInstance(org.opensearch.http.HttpServerTransport.class)
                .boundAddress()
                .publishAddress()
                .getPort();
        return "http://127.0.0.1:" + port;
    }

    private static Settings settings(Path home) {
        return Settings.builder()
                .put("path.home", home.toString())
                .put("cluster.name", NAME)
                .put("node.name", NAME)
                .put("discovery.type", "single-node")
                .put("network.host", "127.0.0.1")
                .put("transport.type", "netty4")
                .put("http.type", "netty4")
                .put("http.port", "0")
                .put("transport.port", "0")
                // The connector must also work with a server that checks permissions by the path of a request.
                .put("rest.action.multi.allow_explicit_index", false)
                // A nearly full disk would make all indexes read-only.
                .put("cluster.routing.allocation.disk.threshold_enabled", false)
                .build();
    }
}
