package io.barnabas.server.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataBroker;
import io.barnabas.common.message.UpdateMetadataRequestData.UpdateMetadataEndpoint;
import io.barnabas.server.metadata.MetadataCache;
import java.io.StringWriter;
import java.util.List;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControllerChangeLoggerTest {
    private final Logger logger = Logger.getLogger("kafka.server.NodeToControllerRequestThread");
    private final StringWriter log = new StringWriter();
    private final WriterAppender appender = new WriterAppender(new PatternLayout("%m%n"), log);

    @BeforeEach
    void listen() {
        logger.setLevel(Level.INFO);
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.removeAppender(appender);
        logger.setLevel(null);
    }

    private static UpdateMetadataBroker broker(int id, String rack) {
        UpdateMetadataEndpoint endpoint = new UpdateMetadataEndpoint()
                .setListener("INTERNAL")
                .setHost("host" + id)
                .setPort(9092);
        return new UpdateMetadataBroker().setId(id).setRack(rack).setEndpoints(List.of(endpoint));
    }

    @Test
    void shouldLogEachNewControllerOnce() {
        // Given
        MetadataCache cache = new MetadataCache();
        ControllerChangeLogger changes = new ControllerChangeLogger(1, "INTERNAL");

        // When
        for (int controllerId : List.of(-1, 1, 1, 2, 2)) {
            cache.update(new UpdateMetadataRequestData()
                    .setControllerId(controllerId)
                    .setLiveBrokers(List.of(broker(1, null), broker(2, "east"))));
            changes.onMetadataChange(cache.image());
        }

        // Then
        String start = "[zk-broker-1-to-controller-alter-partition-channel-manager]: Recorded new ZK controller,"
                + " from now on will use node ";
        assertEquals(
                List.of(start + "host1:9092 (id: 1 rack: null)", start + "host2:9092 (id: 2 rack: east)"),
                log.toString().lines().toList());
    }
}
