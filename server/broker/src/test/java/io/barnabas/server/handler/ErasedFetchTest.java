package io.barnabas.server.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.Time;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchResponseData;
import io.barnabas.common.message.PreviewErasureRequestData;
import io.barnabas.common.message.PreviewErasureResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.record.Compression;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.common.record.RecordBatchBuilder;
import io.barnabas.common.record.Records;
import io.barnabas.storage.log.UnifiedLog;
import io.barnabas.storage.log.cleaner.SegmentRewriter;
import io.barnabas.storage.log.segment.LogSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fetch and ShareFetch on a log whose batches 1, 2, 4 and 5 are empty after an erasure. */
class ErasedFetchTest extends ShareDeliveryFixture {
    private static final int FOREVER_MS = 3_600_000;

    @BeforeEach
    void erase() throws IOException {
        long producerId = 0;
        for (String each : "axxbxx".split("")) {
            var topic = new ProduceRequestData.TopicProduceData().setName("t");
            topic.partitionData()
                    .add(new ProduceRequestData.PartitionProduceData()
                            .setRecords(new RecordBatchBuilder(Compression.NONE)
                                    .producerState(producerId++, (short) 0, 0)
                                    .append(System.currentTimeMillis(), each.getBytes(UTF_8), new byte[1])
                                    .build()));
            ProduceRequestData request =
                    new ProduceRequestData().setAcks((short) -1).setTimeoutMs(FOREVER_MS);
            request.topicData().add(topic);
            send(ApiKeys.PRODUCE, 9, request);
        }
        UnifiedLog log = broker.logManager.getLog(new TopicPartition("t", 0)).orElseThrow();
        KeyHashes keys = KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("x".getBytes(UTF_8)));
        new SegmentRewriter(Double.MAX_VALUE, Time.SYSTEM).erase(log, keys, 6, () -> false, count -> {});
    }

    private FakeContext send(ApiKeys api, int version, ApiMessage request) {
        return new FakeContext(api, version)
                .handledBy(broker.handlers.forId(api.id), request)
                .awaited();
    }

    private Records fetch(int version, long offset, int maxWaitMs) {
        var topic = new FetchRequestData.FetchTopic().setTopic("t");
        topic.partitions()
                .add(new FetchRequestData.FetchPartition()
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(100_000));
        FetchRequestData request = new FetchRequestData().setMinBytes(10_000).setMaxWaitMs(maxWaitMs);
        request.topics().add(topic);
        FetchResponseData response = send(ApiKeys.FETCH, version, request).response();
        var partition = response.responses().get(0).partitions().get(0);
        assertEquals(0, partition.errorCode());
        return partition.records();
    }

    @Test
    void shouldNotWaitForMoreBytesBeforeEmptyBatches() {
        assertEquals(fetch(11, 3, 0).sizeInBytes(), fetch(11, 0, FOREVER_MS).sizeInBytes());
    }

    @Test
    void shouldSendTheLastEmptyBatchExceptToKafkaGo() {
        assertEquals(RecordBatch.RECORD_BATCH_OVERHEAD, fetch(11, 4, 0).sizeInBytes());
        assertEquals(0, fetch(10, 4, 0).sizeInBytes());
    }

    @Test
    void shouldTellAPreviewWhichRecordsItCouldNotRead() throws IOException {
        // Given a wrong checksum at offset 3
        LogSegment segment = broker.logManager
                .getLog(new TopicPartition("t", 0))
                .orElseThrow()
                .logSegments()
                .get(0);
        byte[] bytes = Files.readAllBytes(segment.logFile());
        bytes[segment.translateOffset(4).position() - 1] ^= 1;
        Files.write(segment.logFile(), bytes);
        KeyHashes keys = KeyHashes.of(new byte[KeyHashes.SECRET_BYTES], List.of("b".getBytes(UTF_8)));

        // When
        PreviewErasureResponseData preview = send(
                        ApiKeys.PREVIEW_ERASURE,
                        0,
                        new PreviewErasureRequestData()
                                .setTopic("t")
                                .setSecret(keys.secret())
                                .setHashes(keys.hashes()))
                .response();

        // Then
        assertEquals(3, preview.unreadableOffset());
    }

    @Test
    void shouldDeliverToAShareGroupOnBothSidesOfEmptyBatches() {
        assertEquals("0-0x1", a.fetch(10));
        assertEquals("3-3x1", a.fetch(10));
        assertEquals("", a.fetch(10));
    }
}
