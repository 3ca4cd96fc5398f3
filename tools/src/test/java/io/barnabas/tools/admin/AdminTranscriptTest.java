package io.barnabas.tools.admin;

import io.barnabas.tools.Tool;
import io.barnabas.tools.Transcripts;
import java.io.PrintStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** See {@link Transcripts}. */
@Tag("slow")
class AdminTranscriptTest {
    static Stream<Transcripts.Case> cases() {
        return Stream.of(
                        "kafka-get-offsets",
                        "kafka-delete-records",
                        "kafka-log-dirs",
                        "kafka-broker-api-versions",
                        "kafka-configs",
                        "kafka-delegation-tokens",
                        "kafka-leader-election",
                        "kafka-cluster",
                        "kafka-features",
                        "kafka-replica-verification",
                        "zookeeper-security-migration")
                .flatMap(Transcripts::of);
    }

    private static Tool tool(String name, PrintStream out, PrintStream err) {
        return switch (name) {
            case "kafka-get-offsets" -> new GetOffsetShell(out, err);
            case "kafka-delete-records" -> new DeleteRecordsCommand(out, err);
            case "kafka-log-dirs" -> new LogDirsCommand(out, err);
            case "kafka-broker-api-versions" -> new BrokerApiVersionsCommand(out, err);
            case "kafka-configs" -> new ConfigCommand(out, err);
            case "kafka-features" -> new FeatureCommand(out, err);
            case "kafka-replica-verification" -> new ReplicaVerificationTool(out, err);
            case "kafka-delegation-tokens" -> new DelegationTokenCommand(out, err);
            case "kafka-leader-election" -> new LeaderElectionCommand(out, err);
            case "zookeeper-security-migration" -> new ZkSecurityMigrator(out, err);
            default -> new ClusterTool(out, err);
        };
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, (out, err) -> tool(expected.tool(), out, err));
    }
}
