package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigDef;
import java.util.List;

/**
 * Settings that Apache Kafka does not have. Its brokers ignore them with a warning, so that one server.properties serves
 * both kinds; tools that describe a broker leave them out, as Apache's do.
 */
public final class BarnabasConfigs {
    public static final String FAILURE_DETECTION_ENABLE = "barnabas.failure.detection.enable";
    public static final String FAILURE_DETECTION_PROBES = "barnabas.failure.detection.probes";
    public static final String FAILURE_DETECTION_PROBE_INTERVAL_MS = "barnabas.failure.detection.probe.interval.ms";

    public static final String LOG_DIR_RESERVED_BYTES = "barnabas.log.dir.reserved.bytes";
    public static final String LOG_DIR_UNFLUSHED_BYTES = "barnabas.log.dir.unflushed.bytes";

    public static final String ALLOW_UNSIGNED_TOKENS = "barnabas.sasl.oauthbearer.allow.unsigned.tokens";
    public static final String AUTHORIZER_DENIAL_LOG_INTERVAL_MS = "barnabas.authorizer.denial.log.interval.ms";

    public static final String SLOW_REQUEST_MS = "barnabas.slow.request.ms";
    public static final String HTTP_LISTENER = "barnabas.http.listener";
    public static final String HTTP_HOST_NAMES = "barnabas.http.host.names";
    public static final String HTTP_PATH_PREFIX = "barnabas.http.path.prefix";
    public static final String HTTP_ACTIONS = "barnabas.http.actions";
    public static final String CONNECT_URL = "barnabas.connect.url";
    public static final String CLUSTER_NAME = "barnabas.cluster.name";

    public static final ConfigDef DEF = ConfigDef.of(List.of(
            bool(
                    ALLOW_UNSIGNED_TOKENS,
                    false,
                    LOW,
                    "Accept OAUTHBEARER tokens without a signature. For tests: everybody can log in as any user."),
            bool(
                    FAILURE_DETECTION_ENABLE,
                    true,
                    MEDIUM,
                    "Notice brokers whose addresses refuse connections before their ZooKeeper sessions end."),
            int32(
                            FAILURE_DETECTION_PROBES,
                            3,
                            LOW,
                            "Connections that must be refused one after the other before a broker is reported.")
                    .between(1, 100),
            int32(
                            FAILURE_DETECTION_PROBE_INTERVAL_MS,
                            50,
                            LOW,
                            "Milliseconds between connection probes. A reported broker has as long to object.")
                    .between(1, 60_000),
            int64(
                            LOG_DIR_RESERVED_BYTES,
                            64L * 1024 * 1024,
                            MEDIUM,
                            "Free space in bytes that producers cannot use on the volume of a log directory. The"
                                    + " reserve is at most a tenth of the volume. 0 disables the reserve.")
                    .atLeast(0),
            int64(
                            LOG_DIR_UNFLUSHED_BYTES,
                            64L * 1024 * 1024,
                            LOW,
                            "Unflushed bytes in a log directory above which the broker flushes logs to keep recovery"
                                    + " short. It checks every log.flush.offset.checkpoint.interval.ms.")
                    .atLeast(0),
            int64(
                            AUTHORIZER_DENIAL_LOG_INTERVAL_MS,
                            60_000L,
                            LOW,
                            "After a denial, further ones of the same principal and resource are only counted for this"
                                    + " long, milliseconds. 0: every denial is logged.")
                    .atLeast(0),
            int64(
                            SLOW_REQUEST_MS,
                            1_000L,
                            LOW,
                            "Requests that take longer are logged, with the parts of their time, milliseconds. Fetches that"
                                    + " wait for records and members that wait for their group do not count. 0: none is"
                                    + " logged.")
                    .atLeast(0),
            string(
                    HTTP_LISTENER,
                    "",
                    MEDIUM,
                    "Where /metrics, /health and /ready are served: host:port, or LISTENER://host:port to use the users"
                            + " and certificates of that listener. Nowhere if it is empty."),
            list(
                    HTTP_HOST_NAMES,
                    List.of(),
                    LOW,
                    "Further host names under which the console and /metrics answer, such as that of a proxy."),
            string(HTTP_PATH_PREFIX, "", LOW, "The path under which a proxy serves the console, such as /kafka."),
            string(
                    CONNECT_URL,
                    "",
                    LOW,
                    "Address of Kafka Connect, whose connectors the web console lists: http://host:port."),
            string(
                    CLUSTER_NAME,
                    "",
                    LOW,
                    "Name of the cluster on the pages of the web console. They show its id if this is empty."),
            bool(
                    HTTP_ACTIONS,
                    false,
                    MEDIUM,
                    "Let users of the web console produce messages and change topics, groups and connectors, each with the"
                            + " permission that Kafka requires. Otherwise the console only reads.")));

    private BarnabasConfigs() {}
}
