package io.barnabas.tools.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.ScriptedTopic;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit codes and the commits of console commands that cannot do all their work. */
class ConsoleFailuresTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(errors, true, UTF_8);

    private int consume(ScriptedTopic topic, OutputStream output, String options) {
        return new ConsoleConsumer(output, err, err)
                .run(("--bootstrap-server " + topic.address() + " --topic t --group g " + options).split(" "));
    }

    private int produce(ScriptedTopic topic, String input, String options) {
        return new ConsoleProducer(new ByteArrayInputStream(input.getBytes(UTF_8)), false, err, err)
                .run(("--bootstrap-server " + topic.address() + " --topic t --request-timeout-ms 60000 " + options)
                        .split(" "));
    }

    private void assertSaid(String text) {
        assertTrue(errors.toString(UTF_8).contains(text), errors.toString(UTF_8));
    }

    private OutputStream diskWithRoomFor(int bytes) {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                if (printed.size() == bytes) {
                    throw new IOException("No space left on device");
                }
                printed.write(value);
            }

            @Override
            public void write(byte[] data, int from, int length) throws IOException {
                for (int i = 0; i < length; i++) {
                    write(data[from + i]);
                }
            }
        };
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, --max-messages 3",
        "5, 2, --consumer-property max.poll.records=1 --consumer-property auto.commit.interval.ms=0"
    })
    void shouldCommitOnlyWhatFitsOnTheDisk(int room, int written, String options) throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic("a", "b", "c", "d")) {
            assertEquals(1, consume(topic, diskWithRoomFor(room), options));

            assertEquals(written, topic.committed());
            assertSaid("No space left on device");
            assertSaid("Processed a total of " + written + " messages");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java's Pipe is a socket there")
    void shouldSucceedButCommitNothingIfThePipeIsClosed() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (ScriptedTopic topic = new ScriptedTopic("a", "b");
                OutputStream closed = Channels.newOutputStream(pipe.sink())) {
            assertEquals(0, consume(topic, closed, "--max-messages 2"));

            assertEquals(0, topic.committed());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--max-messages 3, 1, 1, Offset:0:24929;",
        "--max-messages 3 --skip-message-on-error, 0, 3, Offset:0:24929;Offset:2:25443;"
    })
    void shouldNeitherPrintNorCommitAPartOfARecordThatCannotBeFormatted(
            String options, int exitCode, int committed, String output) throws IOException {
        String format = " --property print.offset=true --property key.separator=: --property line.separator=;"
                + " --value-deserializer org.apache.kafka.common.serialization.ShortDeserializer";
        try (ScriptedTopic topic = new ScriptedTopic("aa", "no short", "cc")) {
            assertEquals(exitCode, consume(topic, printed, options + format));

            assertEquals(output, printed.toString(UTF_8));
            assertEquals(committed, topic.committed());
        }
    }

    @Test
    void shouldFailIfTheLastCommitIsRefused() throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic("a")) {
            topic.refuseWrites(Errors.GROUP_AUTHORIZATION_FAILED);

            assertEquals(1, consume(topic, printed, "--max-messages 1"));

            assertSaid("could not be committed");
        }
    }

    @Test
    void shouldFailAfterARefusedFetchButNotAfterTheTimeout() throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic()) {
            assertEquals(0, consume(topic, printed, "--timeout-ms 1"));

            topic.refuseReads(Errors.TOPIC_AUTHORIZATION_FAILED);

            assertEquals(1, consume(topic, printed, "--max-messages 1"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--timeout 0, '2 records were not stored, of 4 sent.'",
        "--sync --timeout 0, '1 record was not stored, of 2 sent.'"
    })
    void shouldCountTheRecordsThatWereNotStored(String options, String count) throws IOException {
        String large = "x".repeat(600) + "\n";
        try (ScriptedTopic topic = new ScriptedTopic()) {
            assertEquals(0, produce(topic, "a\n", options));
            assertFalse(errors.toString(UTF_8).contains("not stored"));

            assertEquals(
                    1,
                    produce(
                            topic,
                            "a\n" + large + large + "b\n",
                            options + " --producer-property max.request.size=500"));

            assertSaid(count);
        }
    }

    @Test
    @Timeout(60)
    void shouldNotAskTheBrokersAgainForEachRecordOfAForbiddenTopic() throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic()) {
            topic.hide();

            assertEquals(1, produce(topic, "a\n".repeat(1000), "--timeout 0"));

            assertSaid("1000 records were not stored, of 1000 sent.");
        }
    }

    @Test
    void shouldPointOutAMisspeltPropertyAndAMissingPartition() throws IOException {
        try (ScriptedTopic topic = new ScriptedTopic()) {
            produce(topic, "", "--property parse.keys=true --property key.separator=:");
            new ConsoleConsumer(printed, err, err)
                    .run(("--bootstrap-server " + topic.address()
                                    + " --topic t --partition 1 --timeout-ms 1 --property print.kye=true")
                            .split(" "));

            assertSaid("parse.keys has no effect. Did you mean parse.key?");
            assertSaid("print.kye has no effect. Did you mean print.key?");
            assertSaid("there is no partition 1 yet");
            assertFalse(errors.toString(UTF_8).contains("key.separator"));
        }
    }

    @Test
    void shouldSayIfNoBrokerHasAnsweredBeforeTheTimeout() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            new ConsoleConsumer(printed, err, err)
                    .run(
                            "--bootstrap-server",
                            "localhost:" + silent.getLocalPort(),
                            "--include",
                            "t",
                            "--timeout-ms",
                            "1000");

            assertSaid("no broker has answered in that time");
        }
    }
}
