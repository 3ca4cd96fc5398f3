package io.barnabas.console.metrics;

import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.console.metrics.MetricFamily.Type;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.space.DiskSpace.Room;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Facts about the cluster, the disks and the certificates that Apache Kafka's MBeans do not have. */
final class BrokerFamilies {
    private BrokerFamilies() {}

    /** Totals of the cluster. Only the controller has them, so that sums over all brokers are right. */
    static List<MetricFamily<?>> ofCluster(MetadataImage metadata, int brokerId) {
        if (metadata.controllerId() != brokerId) {
            return List.of();
        }
        List<TopicImage> topics = new ArrayList<>(metadata.topicCount());
        metadata.forEachTopic(topics::add);
        return List.of(
                MetricFamily.single("kafka_brokers", Type.GAUGE, "Number of live brokers", () -> metadata.brokers()
                        .size()),
                new MetricFamily<>(
                        "kafka_topic_partitions",
                        Type.GAUGE,
                        "Number of partitions of a topic",
                        topics,
                        (topic, out) ->
                                out.sample().label("topic", topic.name()).value(topic.partitionCount())));
    }

    /** The room in log directories, as the broker saw it within the last second. */
    static List<MetricFamily<?>> ofDisks(Collection<LogDir> dirs) {
        List<LogDir> all = List.copyOf(dirs);
        return List.of(
                ofDisk("free_bytes", "Free space on the volume of a log directory", all, Room::usableBytes),
                ofDisk("total_bytes", "Size of the volume of a log directory", all, Room::totalBytes),
                new MetricFamily<>(
                        "kafka_log_directory_refuses_writes",
                        Type.GAUGE,
                        "1 if producers cannot write to a log directory, because it is full or has failed",
                        all,
                        (dir, out) -> out.sample()
                                .label("logDirectory", dir.path().toString())
                                .value(dir.isOffline() || dir.space().isFull() ? 1 : 0)));
    }

    private static MetricFamily<LogDir> ofDisk(
            String name, String help, List<LogDir> dirs, ToLongFunction<Room> value) {
        return new MetricFamily<>("kafka_log_directory_" + name, Type.GAUGE, help, dirs, (dir, out) -> {
            Room room = dir.space().lastRoom();
            if (!dir.isOffline() && room != Room.UNKNOWN) {
                out.sample().label("logDirectory", dir.path().toString()).value(value.applyAsLong(room));
            }
        });
    }

    /** When the watched certificates expire, and when their renewal is due. */
    static List<MetricFamily<?>> ofCertificates(List<WatchedCertificate> watched) {
        // Two certificates can have the same subject, such as one with an RSA key and one with an EC key. Their labels
        // would be equal, which Prometheus rejects.
        Map<List<String>, WatchedCertificate> earliest = new LinkedHashMap<>();
        watched.stream()
                .sorted(Comparator.comparingLong(WatchedCertificate::expiryMs))
                .forEach(each -> earliest.putIfAbsent(List.of(each.use(), each.subject()), each));
        List<WatchedCertificate> all = List.copyOf(earliest.values());
        return List.of(
                ofCertificate(
                        "expiry",
                        "When a certificate expires, in seconds since 1970",
                        all,
                        WatchedCertificate::expiryMs),
                ofCertificate(
                        "renewal_due",
                        "From when a certificate is reported as expiring soon, in seconds since 1970",
                        all,
                        WatchedCertificate::dueMs));
    }

    private static MetricFamily<WatchedCertificate> ofCertificate(
            String name, String help, List<WatchedCertificate> all, ToLongFunction<WatchedCertificate> timeMs) {
        return new MetricFamily<>(
                "kafka_certificate_" + name + "_timestamp_seconds", Type.GAUGE, help, all, (each, out) -> {
                    out.sample();
                    if (each.use().startsWith(BrokerSecurity.LISTENER)) {
                        out.label("listener", each.use().substring(BrokerSecurity.LISTENER.length()));
                    }
                    out.label("subject", each.subject())
                            .label("use", each.use())
                            .value(TimeUnit.MILLISECONDS.toSeconds(timeMs.applyAsLong(each)));
                });
    }
}
