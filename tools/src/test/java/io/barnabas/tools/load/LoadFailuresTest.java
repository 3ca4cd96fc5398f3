package io.barnabas.tools.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.ScriptedTopic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadFailuresTest {
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(errors, true, UTF_8);
    private final PrintStream out = new PrintStream(OutputStream.nullOutputStream());

    private int consume(ScriptedTopic topic, OutputStream events, String options) {
        return new VerifiableConsumer(events, out, err)
                .run(("--bootstrap-server " + topic.address() + " --topic t --group-id g --max-messages 2 " + options)
                        .split(" "));
    }

    @Test
    void shouldFailIfRecordsAreRefused() throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic()) {
            topic.refuseWrites(Errors.INVALID_RECORD);
            String perf =
                    "--topic t --num-records 3 --record-size 1 --throughput -1 --producer-props bootstrap.servers=";
            String verifiable = "--topic t --max-messages 2 --bootstrap-server ";

            assertEquals(1, new ProducerPerformance(out, err).run((perf + topic.address()).split(" ")));
            assertEquals(1, new VerifiableProducer(out, err).run((verifiable + topic.address()).split(" ")));

            assertTrue(errors.toString(UTF_8).contains("3 records were not stored, of 3 sent."));
            assertTrue(errors.toString(UTF_8).contains("2 records were not stored, of 2 sent."));
        }
    }

    @Test
    void shouldFailIfAFetchOrTheLastCommitIsRefused() throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic("a", "b")) {
            topic.refuseWrites(Errors.GROUP_AUTHORIZATION_FAILED);
            assertEquals(1, consume(topic, out, "--verbose"));

            topic.refuseReads(Errors.TOPIC_AUTHORIZATION_FAILED);
            assertEquals(1, consume(topic, out, "--verbose"));
        }
    }

    @ParameterizedTest
    @CsvSource({"--verbose", "--enable-autocommit"})
    void shouldCommitOnlyTheRecordsThatItHasReported(String options) throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic("a", "b", "c")) {
            assertEquals(1, consume(topic, new FullAtFirstRecord(), options));
            assertEquals(0, topic.committed());

            assertEquals(0, consume(topic, out, options));
            assertEquals(2, topic.committed());
        }
    }

    private static final class FullAtFirstRecord extends OutputStream {
        @Override
        public void write(int value) {}

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            if (new String(bytes, from, length, UTF_8).contains("record")) {
                throw new IOException("No space left on device");
            }
        }
    }
}
