package io.barnabas.tools.acls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.acl.Acls;
import io.barnabas.cli.UsageException;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeAclsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonRun;
import io.barnabas.tools.ScriptedCluster;
import io.barnabas.tools.Transcripts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** See {@link Transcripts}, and explanations of ACLs, which Apache's command does not give. */
class AclCommandTest {
    private static final String LAST_LINE = "A principal in super.users of the brokers may do everything.";

    private static final Acls ACLS = Acls.of(List.of(
            acl("orders", PatternType.LITERAL, "User:alice", "*", AclOperation.WRITE, AclPermissionType.ALLOW),
            acl("ord", PatternType.PREFIXED, "User:bob", "*", AclOperation.ALL, AclPermissionType.ALLOW),
            acl("*", PatternType.LITERAL, "User:*", "10.0.0.9", AclOperation.ALL, AclPermissionType.DENY)));

    private static AclBinding acl(
            String topic,
            PatternType patternType,
            String principal,
            String host,
            AclOperation operation,
            AclPermissionType permissionType) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, patternType),
                new AccessControlEntry(principal, host, operation, permissionType));
    }

    static Stream<Transcripts.Case> cases() {
        return Transcripts.of("kafka-acls");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldPrintWhatApachesCommandPrints(Transcripts.Case expected) {
        Transcripts.check(expected, (out, err) -> new AclCommand(InputStream.nullInputStream(), out, err));
    }

    @Test
    void shouldStoreNoAllowIfTheDenyOfTheSameCallIsRefused() throws Exception {
        // Given
        try (TestingServer zookeeper = new TestingServer()) {
            String entries = "--allow-principal User:bob --deny-principal User:bob --deny-host 10.0.0.0/8";

            // When
            String added = run(zookeeper, 1, "--add --topic orders --operation Read " + entries);

            // Then
            assertTrue(added.contains("10.0.0.0/8 would not be enforced"), added);
            String listed = run(zookeeper, 0, "--list");
            assertFalse(listed.contains("User:bob"), listed);
        }
    }

    @Test
    void shouldFailARemovalThatNobodyHasConfirmed() throws Exception {
        try (TestingServer zookeeper = new TestingServer()) {
            run(zookeeper, 0, "--add --topic orders --operation Read --allow-principal User:bob");

            String removed = run(zookeeper, 1, "--remove --topic orders");

            assertTrue(removed.contains("--force removes them"), removed);
            assertTrue(run(zookeeper, 0, "--list").contains("User:bob"));
        }
    }

    /** Returns all that the command prints. */
    private static String run(TestingServer zookeeper, int expectedExit, String options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        String line = "--authorizer-properties zookeeper.connect=" + zookeeper.getConnectString() + " " + options;
        int exit = new AclCommand(InputStream.nullInputStream(), out, out).run(line.split(" "));
        assertEquals(expectedExit, exit, bytes.toString(UTF_8));
        return bytes.toString(UTF_8);
    }

    private static List<String> explain(String... words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        AclAnswer.to(AclExplanation.parse(List.of(words)), ACLS).printText(new PrintStream(text, true, UTF_8));
        return text.toString(UTF_8).lines().toList();
    }

    @Test
    void shouldNameTheAclThatDecidesAndHostsWithAnotherAnswer() {
        assertEquals(
                List.of(
                        "User:alice may Describe Topic orders.",
                        "This ACL decides: (principal=User:alice, host=*, operation=WRITE, permissionType=ALLOW) of"
                                + " `ResourcePattern(resourceType=TOPIC, name=orders, patternType=LITERAL)`.",
                        "From host 10.0.0.9 it may not. This ACL decides: (principal=User:*, host=10.0.0.9,"
                                + " operation=ALL, permissionType=DENY) of `ResourcePattern(resourceType=TOPIC, name=*,"
                                + " patternType=LITERAL)`.",
                        LAST_LINE),
                explain("alice", "describe", "topic:orders"));
    }

    @Test
    void shouldExplainWhyNothingMatches() {
        assertEquals(
                List.of(
                        "User:alice may not Read Topic orders.",
                        "There are ACLs for this resource, but none of them allows it.",
                        LAST_LINE),
                explain("User:alice", "Read", "topic:orders"));
        assertEquals(
                List.of(
                        "User:alice may not Alter Cluster kafka-cluster.",
                        "There is no ACL for this resource. Brokers with allow.everyone.if.no.acl.found=true allow it.",
                        LAST_LINE),
                explain("User:alice", "Alter", "cluster"));
    }

    @Test
    void shouldListAndExplainAsJson() {
        String deny =
                """
                {"resourceType":"TOPIC","resourceName":"*","patternType":"LITERAL","principal":"User:*","host":"10.0.0.9",
                 "operation":"ALL","permissionType":"DENY"}
                """;
        String allow =
                """
                {"resourceType":"TOPIC","resourceName":"ord","patternType":"PREFIXED","principal":"User:bob","host":"*",
                 "operation":"ALL","permissionType":"ALLOW"}
                """;
        JsonRun.assertJson(
                "{\"acls\":[" + deny + "," + allow + "]}",
                new AclList(ACLS.matching(AclBindingFilter.ANY), List.of("User:bob", "User:*")));
        JsonRun.assertJson(
                """
                {"principal":"User:bob","operation":"READ","resourceType":"TOPIC","resourceName":"orders","allowed":true,"outcome":"ALLOWED",
                 "acl":%s,"hostExceptions":[{"host":"10.0.0.9","allowed":false,"outcome":"DENIED","acl":%s}]}
                """
                        .formatted(allow, deny),
                AclAnswer.to(AclExplanation.parse(List.of("bob", "Read", "topic:orders")), ACLS));
        JsonRun.assertJson(
                """
                {"principal":"User:bob","operation":"READ","resourceType":"GROUP","resourceName":"g","allowed":null,"outcome":"NO_ACLS",
                 "acl":null,"hostExceptions":[]}
                """,
                AclAnswer.to(AclExplanation.parse(List.of("bob", "Read", "group:g")), ACLS));
    }

    @Test
    void shouldKeepFailuresOutOfTheJson() throws IOException {
        try (ScriptedCluster cluster = new ScriptedCluster()) {
            cluster.serve(ApiKeys.DESCRIBE_ACLS, (id, request) -> new DescribeAclsResponseData()
                    .setErrorCode(Errors.SECURITY_DISABLED.code()));
            JsonRun run = new JsonRun(
                    (out, err) -> new AclCommand(InputStream.nullInputStream(), out, err), cluster.bootstrap());
            assertTrue(run.check("--list", 1, "").startsWith("Error while executing ACL command"));
            run.checkRefused("--remove --topic orders --force");
        }
    }

    @Test
    void shouldRefuseToExplainWhatDoesNotExist() {
        assertThrows(UsageException.class, () -> explain("alice", "Read", "orders"));
        assertThrows(UsageException.class, () -> explain("alice", "Fly", "topic:orders"));
        assertThrows(UsageException.class, () -> explain("alice", "Write", "group:g"));
    }
}
