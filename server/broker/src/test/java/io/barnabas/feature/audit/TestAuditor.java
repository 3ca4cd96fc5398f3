package io.barnabas.feature.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Json;
import io.barnabas.common.ManualLoop;
import io.barnabas.common.ManualTime;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.security.KafkaPrincipal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real auditor whose writer runs when the test says so. */
public final class TestAuditor {
    public static final long MAX_BYTES = 10 << 20;

    public final ManualTime time = new ManualTime();
    public final ManualLoop writer = new ManualLoop();
    public final Metrics metrics = new Metrics();
    public final Path dir;
    public final BrokerAuditor auditor;

    public TestAuditor(Path dir) throws IOException {
        this.dir = dir;
        KafkaConfig config = KafkaConfig.of(Map.of(
                "zookeeper.connect", "zk:2181",
                "log.dirs", dir.resolveSibling("data").toString(),
                "barnabas.audit.log.dir", dir.toString(),
                "barnabas.audit.log.max.bytes", Long.toString(MAX_BYTES)));
        this.auditor = BrokerAuditor.open(config, 1, writer, time, metrics);
    }

    /** Shows a request of this user to the auditor, and then its response. */
    public void serve(String user, ApiMessage request, ApiMessage response) {
        FakeContext context = context(user, ApiKeys.forId(request.apiKey()));
        auditor.onRequest(context, request);
        auditor.onResponse(context, response);
    }

    static FakeContext context(String user, ApiKeys api) {
        return new FakeContext(api, api.latestVersion())
                .from(new KafkaPrincipal("User", user), SecurityProtocol.SASL_SSL);
    }

    /** Runs the writer's task of each second. */
    public void write() {
        writer.periodic.get(0).run();
    }

    void endMinute() {
        writer.periodic.get(1).run();
    }

    public void close() {
        auditor.close();
        writer.runAll();
    }

    public String text(String file) throws IOException {
        write();
        return Files.readString(dir.resolve(file));
    }

    /** The entries of a file, each as the values of these fields. */
    public List<String> entries(String file, String... fields) throws IOException {
        return text(file)
                .lines()
                .map(line -> Json.object(line.getBytes(UTF_8), file))
                .filter(json -> !json.get("operation").equals("Start"))
                .map(json -> Stream.of(fields)
                        .map(field -> String.valueOf(json.get(field)))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    /** Why {@code changes.log} cannot be written; null if it can. */
    String problem() {
        var state = auditor.describe(new DescribeAuditLogRequestData()).join();
        return state.files().get(0).problem();
    }

    public long lost(String file) {
        return ((Meter) metrics.get(MetricName.of("kafka.server", "AuditLog", "LostLinesPerSec")
                        .with("file", file)))
                .count();
    }
}
