package io.barnabas.server.request;

import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.ObservedRequest;
import io.barnabas.server.handler.RequestContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;

/** The values of the requests of one API, or of one kind of them. Counts the error codes that it consumes. Thread-safe. */
final class ApiMetrics implements IntConsumer {
    private static final double MILLISECONDS_PER_MICROSECOND = 0.001;
    private static final String UNIT = "requests";

    /** The number of kinds of software that are counted separately in each deprecated version. Clients choose their names. */
    static final int MAX_SOFTWARE = 20;

    private static final ClientInformation OTHER_SOFTWARE = new ClientInformation("other", "other");

    private final Metrics metrics;
    private final String name;
    private final Histogram queued;
    private final Histogram processing;
    private final Histogram waiting;
    private final Histogram throttled;
    private final Histogram responseQueued;
    private final Histogram sending;
    private final Histogram total;
    private final Histogram bytes;
    /** The request meters by version. Each is created with its first request. Two threads may both find the same one in the registry. */
    private final Meter[] requests;
    /** The error meters, by the ordinal of the error. */
    private final Meter[] errors = new Meter[Errors.values().length];
    /** The meters of deprecated requests (KIP-896), by version and software. */
    private final Map<Short, Map<ClientInformation, Meter>> deprecated = new ConcurrentHashMap<>();

    /**
     * @param name the name of the API, such as {@code Fetch}, or of a kind of requests, such as {@code FetchFollower}
     */
    ApiMetrics(Metrics metrics, ApiKeys api, String name) {
        this.metrics = metrics;
        this.name = name;
        this.queued = time("RequestQueueTimeMs");
        this.processing = time("LocalTimeMs");
        this.waiting = time("RemoteTimeMs");
        this.throttled = metrics.histogram(named("ThrottleTimeMs"), 1);
        this.responseQueued = time("ResponseQueueTimeMs");
        this.sending = time("ResponseSendTimeMs");
        this.total = time("TotalTimeMs");
        this.bytes = metrics.histogram(named("RequestBytes"), 1);
        this.requests = new Meter[api.latestVersion() + 1];
    }

    private MetricName named(String metric) {
        return MetricName.of("kafka.network", "RequestMetrics", metric).with("request", name);
    }

    private Histogram time(String metric) {
        return metrics.histogram(named(metric), MILLISECONDS_PER_MICROSECOND);
    }

    void record(ObservedRequest request) {
        countVersion(request.context().apiVersion());
        countIfDeprecated(request.context());
        queued.update(request.queuedNs() / 1_000);
        processing.update(request.processingNs() / 1_000);
        waiting.update(request.waitingNs() / 1_000);
        throttled.update(request.throttleMs());
        responseQueued.update(request.responseQueuedNs() / 1_000);
        sending.update(request.sendingNs() / 1_000);
        total.update(request.totalNs() / 1_000);
        bytes.update(request.bodyBytes());
    }

    private void countVersion(int version) {
        // Clients may ask for any version of ApiVersions.
        if (version < 0 || version >= requests.length) {
            return;
        }
        Meter meter = requests[version];
        if (meter == null) {
            meter = metrics.meter(named("RequestsPerSec").with("version", Integer.toString(version)), UNIT);
            requests[version] = meter;
        }
        meter.mark();
    }

    private void countIfDeprecated(RequestContext context) {
        short version = context.apiVersion();
        if (!context.apiKey().isVersionDeprecated(version)) {
            return;
        }
        Map<ClientInformation, Meter> meters = deprecated.computeIfAbsent(version, first -> new ConcurrentHashMap<>());
        ClientInformation software = context.clientInformation();
        if (meters.size() >= MAX_SOFTWARE && !meters.containsKey(software)) {
            software = OTHER_SOFTWARE;
        }
        Meter meter = meters.get(software);
        if (meter == null) {
            MetricName tagged = named("DeprecatedRequestsPerSec")
                    .with("version", Short.toString(version))
                    .with("clientSoftwareName", software.softwareName())
                    .with("clientSoftwareVersion", software.softwareVersion());
            meter = metrics.meter(tagged, UNIT);
            meters.put(software, meter);
        }
        meter.mark();
    }

    /** Counts an error of a response, or {@link Errors#NONE}. */
    @Override
    public void accept(int errorCode) {
        Errors error = Errors.forCode((short) errorCode);
        int index = error.ordinal();
        Meter meter = errors[index];
        if (meter == null) {
            meter = metrics.meter(named("ErrorsPerSec").with("error", error.name()), UNIT);
            errors[index] = meter;
        }
        meter.mark();
    }
}
