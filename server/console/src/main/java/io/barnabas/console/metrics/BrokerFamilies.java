package io.barnabas.console.metrics;

import io.barnabas.common.security.tls.TlsContext;
import io.barnabas.console.metrics.MetricFamily.Type;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.config.Listener;
import io.barnabas.server.security.listener.BrokerSecurity;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.space.DiskSpace.Room;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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

    private record Certificate(String listener, X509Certificate certificate) {}

    /** When the certificates of listeners expire. */
    static List<MetricFamily<?>> ofCertificates(List<Listener> listeners, BrokerSecurity security) {
        List<Certificate> certificates = new ArrayList<>();
        for (Listener listener : listeners) {
            TlsContext tls = security.listener(listener.name()).tls();
            if (tls != null) {
                tls.ownCertificates().forEach(each -> certificates.add(new Certificate(listener.name(), each)));
            }
        }
        return List.of(new MetricFamily<>(
                "kafka_certificate_expiry_timestamp_seconds",
                Type.GAUGE,
                "When the certificate of a listener expires, in seconds since 1970",
                certificates,
                (each, out) -> out.sample()
                        .label("listener", each.listener())
                        .label(
                                "subject",
                                each.certificate().getSubjectX500Principal().getName())
                        .value(TimeUnit.MILLISECONDS.toSeconds(
                                each.certificate().getNotAfter().getTime()))));
    }
}
