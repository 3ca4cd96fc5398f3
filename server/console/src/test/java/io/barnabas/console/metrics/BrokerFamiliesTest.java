package io.barnabas.console.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataPartitionState;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataTopicState;
import io.barnabas.common.security.tls.TestCertificates;
import io.barnabas.common.security.tls.WatchedCertificate;
import io.barnabas.server.metadata.MetadataCache;
import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.manager.LogEnvironment;
import io.barnabas.storage.space.DiskSpace;
import io.barnabas.storage.space.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerFamiliesTest {
    private static final int CONTROLLER = 2;
    private static final long RESERVE = 50;

    private long usableBytes = 700;
    private final Volume volume = new Volume() {
        @Override
        public long usableBytes() {
            return usableBytes;
        }

        @Override
        public long totalBytes() {
            return 1000;
        }
    };
    private final LogDir dir = new LogDir(
            Path.of("data"),
            new DiskSpace("data", volume, RESERVE, Time.SYSTEM),
            LogEnvironment.SYSTEM.pools()::create);

    @Test
    void shouldShowTotalsOfTheClusterOnItsControllerOnly() throws IOException {
        MetadataCache cache = new MetadataCache();
        cache.update(new UpdateMetadataRequestData()
                .setControllerId(CONTROLLER)
                .setLiveBrokers(
                        List.of(new UpdateMetadataBroker().setId(1), new UpdateMetadataBroker().setId(CONTROLLER)))
                .setTopicStates(List.of(new UpdateMetadataTopicState()
                        .setTopicName("orders")
                        .setTopicId(new Uuid(1, 2))
                        .setPartitionStates(List.of(new UpdateMetadataPartitionState())))));
        assertEquals(
                List.of("kafka_brokers 2", "kafka_topic_partitions{topic=\"orders\"} 1"),
                Samples.of(BrokerFamilies.ofCluster(cache.image(), CONTROLLER)));
        assertEquals(List.of(), Samples.of(BrokerFamilies.ofCluster(cache.image(), 1)));
    }

    @Test
    void shouldShowTheRoomInLogDirectories() throws IOException {
        dir.space().look();
        assertDisk(
                "kafka_log_directory_free_bytes{logDirectory=\"data\"} 700",
                "kafka_log_directory_refuses_writes{logDirectory=\"data\"} 0",
                "kafka_log_directory_total_bytes{logDirectory=\"data\"} 1000");
    }

    @Test
    void shouldShowThatAFullDirectoryRefusesWrites() throws IOException {
        usableBytes = RESERVE - 1;
        dir.space().look();
        assertDisk(
                "kafka_log_directory_free_bytes{logDirectory=\"data\"} 49",
                "kafka_log_directory_refuses_writes{logDirectory=\"data\"} 1",
                "kafka_log_directory_total_bytes{logDirectory=\"data\"} 1000");
    }

    @Test
    void shouldShowThatAFailedDirectoryRefusesWrites() throws IOException {
        dir.space().look();
        dir.failed("Writing failed", new IOException("Input/output error"));
        assertDisk("kafka_log_directory_refuses_writes{logDirectory=\"data\"} 1");
    }

    @Test
    void shouldShowTheEarlierOfTwoCertificatesWithTheSameSubject(@TempDir Path folder) throws Exception {
        TestCertificates authority = new TestCertificates(folder)
                .issue("later", Instant.ofEpochSecond(1000), Instant.ofEpochSecond(3000))
                .issue("earlier", Instant.ofEpochSecond(1000), Instant.ofEpochSecond(2000));
        List<WatchedCertificate> watched = List.of(
                new WatchedCertificate("listener SSL", authority.certificate("later"), false),
                new WatchedCertificate("listener SSL", authority.certificate("earlier"), false));
        String labels = "{listener=\"SSL\",subject=\"CN=localhost\",use=\"listener SSL\"}";
        assertEquals(
                List.of(
                        "kafka_certificate_expiry_timestamp_seconds" + labels + " 2000",
                        "kafka_certificate_renewal_due_timestamp_seconds" + labels + " 1900"),
                Samples.of(BrokerFamilies.ofCertificates(watched)));
    }

    private void assertDisk(String... expected) throws IOException {
        assertEquals(List.of(expected), Samples.of(BrokerFamilies.ofDisks(List.of(dir))));
    }
}
