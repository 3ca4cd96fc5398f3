package io.barnabas.tools.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.message.DescribeRestartsResponseData.AffectedPartition;
import io.barnabas.common.message.DescribeRestartsResponseData.RegisteredBroker;
import io.barnabas.common.message.DescribeRestartsResponseData.StopCheck;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.ScriptedBroker;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DoctorJsonTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private String json(int exitCode, String server, String... more) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String[] args = Stream.concat(Stream.of("--json", "--bootstrap-server", server), Stream.of(more))
                .toArray(String[]::new);
        assertEquals(
                exitCode,
                new DoctorCommand(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8)).run(args),
                () -> err.toString(UTF_8));
        return out.toString(UTF_8).strip();
    }

    @Test
    void shouldPrintOnlyTheObjectOfTheSteps() throws IOException {
        try (ScriptedBroker withoutMetadata = new ScriptedBroker(Map.of())) {
            String json = json(1, withoutMetadata.address());

            assertTrue(json.startsWith("{\"passed\":false,\"checks\":[{\"name\":\"name\",\"verdict\":\"OK\","), json);
            assertTrue(
                    json.endsWith(
                            "{\"name\":\"audit\",\"verdict\":\"SKIPPED\",\"text\":\"not checked: an earlier step failed\",\"advice\":[]}]}"),
                    json);
            assertTrue(err.toString(UTF_8).contains("4 metadata   FAIL"));
        }
    }

    @Test
    void shouldPrintTheResultOfThePreflight() {
        Readiness readiness =
                new Readiness(List.of(new NamedFinding("cluster", Finding.fail("Under-replicated", "Wait."))));

        assertEquals(
                """
                {"passed":false,"checks":[{"name":"cluster","verdict":"FAIL","text":"Under-replicated","advice":["Wait."]}]}""",
                readiness.json().toString());
    }

    @Test
    void shouldSayWhetherABrokerMayStop() throws IOException {
        StopCheck check = new StopCheck()
                .setBrokerId(1)
                .setAffected(1)
                .setNeverSafe(1)
                .setPartitions(
                        List.of(new AffectedPartition().setTopic("orders").setReason("Would go offline")));
        try (ScriptedCluster cluster = new ScriptedCluster()) {
            cluster.serve(ApiKeys.DESCRIBE_RESTARTS, (id, request) -> new DescribeRestartsResponseData()
                    .setLeaseStatus("NONE")
                    .setRegistered(List.of(new RegisteredBroker().setBrokerId(1).setEpoch(5)))
                    .setChecks(List.of(check)));

            assertEquals(
                    """
                    {"brokerId":1,"verdict":"NEVER","reasons":["Would go offline: orders-0"],"isRunning":true,"affectedPartitionCount":1,\
                    "affectedPartitions":[{"topic":"orders","partition":0,"reason":"Would go offline"}],"rollingRestart":"NONE"}""",
                    json(3, cluster.bootstrap(), "--may-stop", "1"));
            assertTrue(err.toString(UTF_8).contains("kafka-balance.sh --replication-factor N --topic NAME"));
            assertEquals(
                    """
                    {"brokerId":9,"verdict":"UNKNOWN","reasons":["It is not registered, and has no replicas. Is that the right id?"],\
                    "isRunning":null,"affectedPartitionCount":null,"affectedPartitions":null,"rollingRestart":null}""",
                    json(1, cluster.bootstrap(), "--may-stop", "9"));
        }
    }

    @Test
    void shouldPrintNoObjectAfterAMistake() {
        assertEquals("", json(1, "localhost:1", "--observe", "5"));
        assertEquals("", json(1, "localhost:1", "--group", "g", "--observe", "901"));
        assertEquals("", json(1, "localhost:1", "--group", "g", "--round-trip"));
        assertEquals(
                List.of(
                        "--observe needs --group",
                        "--observe must be from 0 to 900",
                        "Option \"[group]\" can't be used with option \"[round-trip]\""),
                err.toString(UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("Example"))
                        .toList());
    }
}
