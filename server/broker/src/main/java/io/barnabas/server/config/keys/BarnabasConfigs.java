package io.barnabas.server.config.keys;

import static io.barnabas.common.config.ConfigKey.bool;
import static io.barnabas.common.config.ConfigKey.int32;
import static io.barnabas.common.config.ConfigKey.int64;
import static io.barnabas.common.config.ConfigKey.list;
import static io.barnabas.common.config.ConfigKey.string;
import static io.barnabas.common.config.Importance.LOW;
import static io.barnabas.common.config.Importance.MEDIUM;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.coordination.ControllerConfig;
import io.barnabas.startup.Loopback;
import java.util.List;
import java.util.stream.Stream;

/**
 * Settings that Apache Kafka does not have. Its brokers ignore them with a warning, so that one server.properties serves
 * both kinds; tools that describe a broker leave them out, as Apache's do. Only that file may set them, unless they are marked
 * as dynamic.
 */
public final class BarnabasConfigs {
    public static final ConfigKey<Boolean> ALLOW_UNSIGNED_TOKENS = bool(
            "barnabas.sasl.oauthbearer.allow.unsigned.tokens",
            false,
            LOW,
            "Accept OAUTHBEARER tokens without a signature. For tests: everybody can log in as any user.");
    public static final ConfigKey<Boolean> ALLOW_ANY_ISSUER = bool(
            "barnabas.sasl.oauthbearer.allow.any.issuer",
            false,
            LOW,
            "Start without sasl.oauthbearer.expected.issuer, and accept tokens of every issuer that uses the provider's keys.");
    public static final ConfigKey<Boolean> FAILURE_DETECTION_ENABLE = bool(
            "barnabas.failure.detection.enable",
            true,
            MEDIUM,
            "Remove brokers whose addresses refuse connections before their ZooKeeper sessions expire,"
                    + " and report broken links between brokers early. Otherwise a link is reported only after a"
                    + " request has failed.");
    public static final ConfigKey<Integer> FAILURE_DETECTION_PROBES = int32(
                    "barnabas.failure.detection.probes",
                    3,
                    LOW,
                    "Connections that must be refused one after the other before a broker is reported.")
            .between(1, 100);
    public static final ConfigKey<Integer> FAILURE_DETECTION_PROBE_INTERVAL_MS = int32(
                    "barnabas.failure.detection.probe.interval.ms",
                    50,
                    LOW,
                    "Milliseconds between connection probes. A reported broker has as long to object.")
            .between(1, 60_000);
    public static final ConfigKey<Boolean> LOCALHOST_IPV6_ENABLE = bool(
            Loopback.SETTING,
            false,
            LOW,
            "Make a listener on localhost listen on ::1 as well as on 127.0.0.1, if the machine has IPv6.");
    public static final ConfigKey<Long> ELECTION_CANDIDATE_WAIT_MS = int64(
                    "barnabas.election.candidate.wait.ms",
                    ControllerConfig.DEFAULT_CANDIDATE_WAIT_MS,
                    LOW,
                    "Milliseconds for which a partition without a leader waits for its last in-sync replica and its other"
                            + " candidates, once enough of them have reported their logs.")
            .between(0, 604_800_000);
    public static final ConfigKey<Boolean> LOG_CLEANER_HOLD_ENABLE = bool(
                    "barnabas.log.cleaner.hold.enable",
                    true,
                    MEDIUM,
                    "Keep tombstones and transaction markers while a replica is out of sync. Otherwise that replica can"
                            + " later serve deleted and aborted records.")
            .clusterWide();
    public static final ConfigKey<Long> LOG_DIR_RESERVED_BYTES = int64(
                    "barnabas.log.dir.reserved.bytes",
                    64L * 1024 * 1024,
                    MEDIUM,
                    "Free space in bytes that producers cannot use on the volume of a log directory. The"
                            + " reserve is at most a tenth of the volume. 0 disables the reserve.")
            .atLeast(0);
    public static final ConfigKey<Long> TIER_CACHE_BYTES = int64(
                    "barnabas.tier.cache.bytes",
                    1L << 30,
                    LOW,
                    "Tiered storage: disk space in bytes for downloaded records, in all log directories together. The"
                            + " cache takes at most half of a volume's free space.")
            .atLeast(1);
    public static final ConfigKey<Integer> LOG_DIR_TIMEOUT_MS = int32(
                    "barnabas.log.dir.timeout.ms",
                    30_000,
                    MEDIUM,
                    "Time in milliseconds without progress after which a log directory counts as hanging. Its leaders"
                            + " move where another in-sync replica exists, and a stop does not wait for it.")
            .atLeast(4_000);
    public static final ConfigKey<Long> LOG_DIR_UNFLUSHED_BYTES = int64(
                    "barnabas.log.dir.unflushed.bytes",
                    64L * 1024 * 1024,
                    LOW,
                    "Unflushed bytes in a log directory above which the broker flushes logs to keep recovery"
                            + " short. It checks every log.flush.offset.checkpoint.interval.ms.")
            .atLeast(0);
    public static final ConfigKey<Long> AUTHORIZER_DENIAL_LOG_INTERVAL_MS = int64(
                    "barnabas.authorizer.denial.log.interval.ms",
                    60_000L,
                    LOW,
                    "Milliseconds after a denial during which further denials of the same principal and resource"
                            + " are only counted in kafka-authorizer.log. With 0, every denial is logged.")
            .atLeast(0);
    public static final ConfigKey<Long> SLOW_REQUEST_MS = int64(
                    "barnabas.slow.request.ms",
                    1_000L,
                    LOW,
                    "A request that takes more milliseconds than this is logged in server.log, with the parts of"
                            + " its time. Waiting for records or for a group does not count. With 0, none is logged.")
            .atLeast(0);
    public static final ConfigKey<Integer> PLUGIN_TIMEOUT_MS = int32(
                    "barnabas.plugin.timeout.ms",
                    30_000,
                    LOW,
                    "The timeout in milliseconds for one call of a plugin, and for the wait for one of its"
                            + " threads. Plugins have ten times as long to start.")
            .atLeast(1);

    public static final ConfigKey<String> HTTP_LISTENER = string(
            "barnabas.http.listener",
            "",
            MEDIUM,
            "The address of the web console, /metrics and the health checks: host:port, or"
                    + " LISTENER://host:port to use the users and certificates of that listener. If it is empty,"
                    + " there is no HTTP listener.");
    public static final ConfigKey<List<String>> HTTP_HOST_NAMES = list(
            "barnabas.http.host.names",
            List.of(),
            LOW,
            "Further host names under which the console and /metrics answer, such as that of a proxy.");
    public static final ConfigKey<String> HTTP_PATH_PREFIX = string(
            "barnabas.http.path.prefix", "", LOW, "The path under which a proxy serves the console, such as /kafka.");
    public static final ConfigKey<String> HTTP_SIGN_OUT_PATH = string(
            "barnabas.http.sign.out.path",
            "",
            LOW,
            "The path at which a proxy for single sign-on ends a session, such as /oauth2/sign_out. The console links"
                    + " to it.");
    public static final ConfigKey<String> CONNECT_URL = string(
            "barnabas.connect.url",
            "",
            LOW,
            "The address of Kafka Connect, whose connectors the web console lists: http://host:port, or"
                    + " http://user:password@host:port with a percent-encoded password.");
    public static final ConfigKey<String> CLUSTER_NAME = string(
            "barnabas.cluster.name",
            "",
            LOW,
            "Name of the cluster on the pages of the web console. They show its id if this is empty.");
    public static final ConfigKey<Boolean> HTTP_ACTIONS = bool(
            "barnabas.http.actions",
            false,
            MEDIUM,
            "Let users of the web console produce messages and change topics, groups, ACLs, users, quotas, schemas and"
                    + " connectors, each with the permission that Kafka requires. Otherwise the console only reads.");
    public static final ConfigKey<Long> BALANCER_INTERVAL_MS = int64(
                    "barnabas.balancer.interval.ms",
                    60_000L,
                    LOW,
                    "Milliseconds between the balancer's plans, in the mode on and while it moves replicas.")
            .between(100, 86_400_000);
    public static final ConfigKey<Long> BALANCER_RESTART_GRACE_MS = int64(
                    "barnabas.balancer.restart.grace.ms",
                    900_000L,
                    LOW,
                    "Milliseconds for which the balancer leaves a broker alone after it has stopped or restarted, and a"
                            + " partition after an operator has cancelled its move. Drains and changes of a replication factor"
                            + " wait for a restarted broker only until it has caught up.")
            .between(0, 604_800_000);
    public static final ConfigKey<Long> BALANCER_MIN_BYTES = int64(
                    "barnabas.balancer.min.bytes",
                    32L * 1024 * 1024,
                    LOW,
                    "The balancer does not even out the bytes of a broker or log directory that is closer to the mean than this.")
            .atLeast(1);

    public static final ConfigKey<String> AUDIT_LOG_DIR = string(
            "barnabas.audit.log.dir",
            "",
            MEDIUM,
            "Directory of the audit log, which has a line for each change, denial and failed login. Off if it is empty.");

    public static final ConfigKey<Long> AUDIT_LOG_MAX_BYTES = int64(
                    "barnabas.audit.log.max.bytes",
                    100L * 1024 * 1024,
                    LOW,
                    "Bytes that each of the three files of the audit log may take, together with its rotated"
                            + " parts. The oldest lines are deleted.")
            .atLeast(10L * 1024 * 1024);

    public static final ConfigKey<String> TIER_URL = string(
            "barnabas.tier.url",
            "",
            MEDIUM,
            "The store of tiered storage: s3://BUCKET/PREFIX, or file:///FOLDER for a mount that all brokers share.");

    /** The other keys of the built-in store, which reads them by their names. */
    public static final List<ConfigKey<?>> TIER_S3_KEYS = List.of(
            string(
                    "barnabas.tier.s3.endpoint",
                    "",
                    LOW,
                    "The address of a store that is compatible with S3: https://HOST:PORT. If it is empty, the"
                            + " store is Amazon S3."),
            string(
                    "barnabas.tier.s3.region",
                    "",
                    LOW,
                    "The region of the bucket. If it is empty, AWS_REGION applies, or else the region of the AWS"
                            + " profile or of the machine. With an endpoint, the fallback is us-east-1."),
            string(
                    "barnabas.tier.s3.path.style",
                    "",
                    LOW,
                    "Whether requests name the bucket in their path instead of their host name: true or false. If"
                            + " it is empty, they do so only with an endpoint."));

    private static final List<ConfigKey<?>> KEYS = List.of(
            ALLOW_UNSIGNED_TOKENS,
            ALLOW_ANY_ISSUER,
            FAILURE_DETECTION_ENABLE,
            FAILURE_DETECTION_PROBES,
            FAILURE_DETECTION_PROBE_INTERVAL_MS,
            ELECTION_CANDIDATE_WAIT_MS,
            LOG_CLEANER_HOLD_ENABLE,
            LOG_DIR_RESERVED_BYTES,
            TIER_CACHE_BYTES,
            LOG_DIR_TIMEOUT_MS,
            LOG_DIR_UNFLUSHED_BYTES,
            AUTHORIZER_DENIAL_LOG_INTERVAL_MS,
            SLOW_REQUEST_MS,
            TIER_URL,
            AUDIT_LOG_DIR,
            AUDIT_LOG_MAX_BYTES,
            PLUGIN_TIMEOUT_MS,
            LOCALHOST_IPV6_ENABLE,
            HTTP_LISTENER,
            HTTP_HOST_NAMES,
            HTTP_PATH_PREFIX,
            HTTP_SIGN_OUT_PATH,
            CONNECT_URL,
            CLUSTER_NAME,
            HTTP_ACTIONS,
            BALANCER_INTERVAL_MS,
            BALANCER_RESTART_GRACE_MS,
            BALANCER_MIN_BYTES);

    public static final ConfigDef DEF = ConfigDef.of(Stream.of(KEYS, TIER_S3_KEYS, MasterKeyConfigs.KEYS)
            .flatMap(List::stream)
            .toList());

    private BarnabasConfigs() {}
}
