package io.barnabas.console.metrics;

import io.barnabas.coordination.zookeeper.MetricsEndpoint;
import io.barnabas.http.HostNames;
import io.barnabas.http.HttpLimits;
import io.barnabas.http.HttpServer;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /metrics} in the process of a ZooKeeper server. */
public final class ZooKeeperEndpoint implements MetricsEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperEndpoint.class);

    private HttpServer server;

    @Override
    public void start(String host, int port, boolean withJvm, Supplier<CompletableFuture<List<Metric>>> metrics)
            throws IOException {
        // Web pages must not read a port that is meant for this machine. Other ports work under any name, as
        // ZooKeeper's does.
        boolean isLocal = !host.isEmpty() && InetAddress.getByName(host).isLoopbackAddress();
        HostNames names = new HostNames(List.of(host));
        Site site = (request, reply) -> {
            if (isLocal && !names.areOwn(request.header("Host"))) {
                reply.accept(Response.text(403, "Use an IP address or localhost."));
            } else if (!request.path().equals("/metrics")) {
                reply.accept(Response.text(404, "Not found. This server has /metrics."));
            } else {
                metrics.get().thenAccept(read -> reply.accept(response(read, withJvm)));
            }
        };
        server = new HttpServer(site, null, HttpLimits.FEW_USERS);
        LOG.info("Metrics for Prometheus are at /metrics on port {}", server.bind(host, port));
    }

    private static Response response(List<Metric> metrics, boolean withJvm) {
        List<MetricFamily<?>> families = new ArrayList<>(withJvm ? ProcessFamilies.all() : List.of());
        for (Metric metric : metrics) {
            families.add(new MetricFamily<>(
                    metric.name(),
                    MetricFamily.Type.valueOf(metric.type().toUpperCase(Locale.ROOT)),
                    metric.name(),
                    metric.samples(),
                    (sample, out) ->
                            out.sample(sample.suffix()).labels(sample.labels()).value(sample.value())));
        }
        return new Response(200, MetricsText.CONTENT_TYPE, Map.of(), new MetricsText(families));
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
