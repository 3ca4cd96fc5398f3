package io.barnabas.tools.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeTransactionVersionsResponseData;
import io.barnabas.common.message.DescribeTransactionVersionsResponseData.VersionedProducer;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers 1 and 2 coordinate one partition each. Broker 3 is Apache's. */
@Timeout(60)
class CheckTransactionsTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final DescribeTransactionVersionsResponseData first = coordinatorOf(0);
    private final DescribeTransactionVersionsResponseData second = coordinatorOf(1);

    CheckTransactionsTest() throws IOException {
        cluster.serve(ApiKeys.DESCRIBE_TRANSACTION_VERSIONS, (id, request) -> id == 1 ? first : second);
    }

    private static DescribeTransactionVersionsResponseData coordinatorOf(int partition) {
        return new DescribeTransactionVersionsResponseData()
                .setPartitionCount(2)
                .setPartitions(List.of(partition));
    }

    private static VersionedProducer producer(String id, int version) {
        return new VersionedProducer().setTransactionalId(id).setVersion((byte) version);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private void assertSays(int exitCode, String text, String options) {
        out.reset();
        PrintStream stream = new PrintStream(out, true, UTF_8);
        String line = "--bootstrap-server " + cluster.bootstrap() + " check-transactions" + options;
        assertEquals(exitCode, new FeatureCommand(stream, stream).run(line.split(" ")), this::output);
        assertTrue(output().contains(text), this::output);
    }

    private String output() {
        return out.toString(UTF_8);
    }

    @Test
    void shouldNotBeReadyWhileOneBrokerShowsTheFeature() {
        assertSays(0, "Ready for Apache Kafka 3.9", "");

        second.setLevel((short) 2);

        assertSays(2, "The feature is on.", "");
    }

    @Test
    void shouldNotBeReadyWithoutTheAnswerOfEachCoordinator() {
        second.setPartitions(List.of());
        assertSays(2, "partitions of __transaction_state: 1.", "");

        first.setPartitions(List.of(0, 1));
        second.setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code());
        assertSays(2, "Broker 2 cannot tell yet", "");
    }

    @Test
    void shouldIgnoreOnlyNamedProducersWithoutAnOpenTransaction() {
        first.setProducers(List.of(producer("old-1", 2).setIdleMs(120_000), producer("old-2", 1)));
        assertSays(2, "old-1             2 min  it was last seen with version 2", "");
        assertSays(0, "Ready", " --ignore old-.*");

        second.setProducers(List.of(producer("old-3", 2).setIsOpen(true).setIsOverflowing(true)));
        assertSays(2, "an overflow of its epoch is pending", " --ignore old-.*");
        assertFalse(output().contains("old-1"), this::output);

        second.setProducers(List.of(producer(null, 2)));
        assertSays(2, "(needs Describe)", " --ignore .*");
    }
}
