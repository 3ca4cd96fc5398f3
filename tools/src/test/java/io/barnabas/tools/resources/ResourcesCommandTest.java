package io.barnabas.tools.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.CreateAclsResponseData;
import io.barnabas.common.message.CreateTopicsRequestData;
import io.barnabas.common.message.CreateTopicsResponseData;
import io.barnabas.common.message.DeleteAclsResponseData;
import io.barnabas.common.message.DescribeAclsResponseData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeConfigsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.ListPartitionReassignmentsResponseData;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.tools.ScriptedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cluster has the topic old, and the user alice with a password, a quota and one ACL. */
@Timeout(30)
class ResourcesCommandTest {
    private static final String ACLS =
            "authorization: {type: simple, acls: [{resource: {type: topic, name: old}, operations: [Write]}]}";
    private static final String SCRAM = "authentication: {type: scram-sha-512}";
    private static final String FILES = Samples.topic("new", "partitions: 2")
            + Samples.topic("old", "config: {retention.ms: 1}")
            + Samples.user("alice", ACLS + ", " + SCRAM)
            + Samples.user("bob", SCRAM);
    private static final String APPLY = "--execute --allow-dangerous --secret-env bob/password=PASSWORD";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final ScriptedCluster cluster = new ScriptedCluster();

    /** The requests that change something. */
    private final List<String> changes = new CopyOnWriteArrayList<>();

    private volatile Errors ofSettings = Errors.NONE;
    private volatile Errors ofNewAcl = Errors.NONE;
    private volatile AclOperation allowed = AclOperation.ALTER;

    @TempDir
    Path folder;

    ResourcesCommandTest() throws IOException {
        cluster.addPartition("old", 1, 2);
        serveDescriptions();
        serveChanges();
    }

    private void serveDescriptions() {
        cluster.serve(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS, (id, request) -> new ListPartitionReassignmentsResponseData());
        cluster.serve(ApiKeys.DESCRIBE_CLUSTER, (id, request) -> new DescribeClusterResponseData()
                .setClusterAuthorizedOperations(allowed.bit()));
        var retention = new DescribeConfigsResponseData.DescribeConfigsResourceResult()
                .setName("retention.ms")
                .setValue("1000")
                .setConfigSource((byte) 5);
        var settings = new DescribeConfigsResponseData.DescribeConfigsResult()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("old")
                .setConfigs(List.of(retention));
        cluster.serve(ApiKeys.DESCRIBE_CONFIGS, (id, request) -> new DescribeConfigsResponseData()
                .setResults(List.of(settings)));
        var read = new DescribeAclsResponseData.AclDescription()
                .setPrincipal("User:alice")
                .setHost("*")
                .setOperation((byte) AclOperation.READ.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
        var acls = new DescribeAclsResponseData.DescribeAclsResource()
                .setResourceType(ResourceType.TOPIC.code())
                .setResourceName("old")
                .setPatternType(PatternType.LITERAL.code())
                .setAcls(List.of(read));
        cluster.serve(
                ApiKeys.DESCRIBE_ACLS, (id, request) -> new DescribeAclsResponseData().setResources(List.of(acls)));
        var quota = new DescribeClientQuotasResponseData.EntryData()
                .setEntity(List.of(new DescribeClientQuotasResponseData.EntityData()
                        .setEntityType("user")
                        .setEntityName("alice")))
                .setValues(List.of(new DescribeClientQuotasResponseData.ValueData()
                        .setKey("producer_byte_rate")
                        .setValue(5)));
        cluster.serve(ApiKeys.DESCRIBE_CLIENT_QUOTAS, (id, request) -> new DescribeClientQuotasResponseData()
                .setEntries(List.of(quota)));
        var password = new DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult()
                .setUser("alice")
                .setCredentialInfos(List.of(new DescribeUserScramCredentialsResponseData.CredentialInfo()
                        .setMechanism(ScramMechanism.SCRAM_SHA_512.type())));
        cluster.serve(
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                (id, request) -> new DescribeUserScramCredentialsResponseData().setResults(List.of(password)));
    }

    private void serveChanges() {
        cluster.serve(ApiKeys.CREATE_TOPICS, (id, request) -> {
            if (!((CreateTopicsRequestData) request).validateOnly()) {
                changes.add("topic");
            }
            return new CreateTopicsResponseData()
                    .setTopics(List.of(new CreateTopicsResponseData.CreatableTopicResult().setName("new")));
        });
        cluster.serve(ApiKeys.INCREMENTAL_ALTER_CONFIGS, (id, request) -> {
            if (!((IncrementalAlterConfigsRequestData) request).validateOnly()) {
                changes.add("setting");
            }
            return new IncrementalAlterConfigsResponseData()
                    .setResponses(List.of(new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                            .setResourceType(ConfigResource.Type.TOPIC.id())
                            .setResourceName("old")
                            .setErrorCode(ofSettings.code())));
        });
        cluster.serve(ApiKeys.CREATE_ACLS, (id, request) -> {
            changes.add("+acl");
            return new CreateAclsResponseData()
                    .setResults(List.of(new CreateAclsResponseData.AclCreationResult().setErrorCode(ofNewAcl.code())));
        });
        cluster.serve(ApiKeys.DELETE_ACLS, (id, request) -> {
            changes.add("-acl");
            return new DeleteAclsResponseData()
                    .setFilterResults(List.of(new DeleteAclsResponseData.DeleteAclsFilterResult()));
        });
        cluster.serve(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, (id, request) -> {
            var response = new AlterUserScramCredentialsResponseData();
            ((AlterUserScramCredentialsRequestData) request).upsertions().forEach(each -> {
                changes.add(each.name());
                response.results()
                        .add(new AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult()
                                .setUser(each.name()));
            });
            return response;
        });
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private int run(String files, String words) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), files);
        List<String> args =
                new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrap(), "--from", folder.toString()));
        args.addAll(List.of(words.split(" ")));
        int exitCode = new ResourcesCommand(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        Map.of("PASSWORD", "hunter2\r\n"))
                .run(args.toArray(String[]::new));
        assertFalse(output().contains("hunter2"), output());
        return exitCode;
    }

    private String output() {
        return out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void shouldPrintThePlanAsJsonAndChangeNothing() throws IOException {
        assertEquals(2, run(FILES, "--json"), this::output);

        assertEquals(
                """
                {"changes":[{"action":"CREATE_TOPIC","topic":"new","partitionCount":2,"replicationFactor":null,"config":{},\
                "state":"PLANNED","reason":null,"danger":null,"file":"a.yaml","line":1},\
                {"action":"SET_CONFIG","topic":"old","name":"retention.ms","before":"1000","after":"1",\
                "state":"PLANNED","reason":null,"danger":"A shorter retention deletes records.","file":"a.yaml","line":9},\
                {"action":"ADD_ACL","principal":"User:alice","resourceType":"TOPIC","resourceName":"old","patternType":"LITERAL",\
                "operation":"WRITE","permissionType":"ALLOW","host":"*","state":"PLANNED","reason":null,"danger":null,"file":"a.yaml","line":14},\
                {"action":"REMOVE_ACL","principal":"User:alice","resourceType":"TOPIC","resourceName":"old","patternType":"LITERAL",\
                "operation":"READ","permissionType":"ALLOW","host":"*","state":"PLANNED","reason":null,\
                "danger":"The user may lose access. A resource without any ACL may be open to all.","file":"a.yaml","line":11},\
                {"action":"SET_PASSWORD","principal":"User:bob","secret":"bob/password","state":"MANUAL",\
                "reason":"Add --secret-file bob/password=FILE or --secret-env bob/password=VARIABLE.","danger":null,"file":"a.yaml","line":16}],\
                "notes":[{"message":"User:alice keeps the quota producer_byte_rate=5, which its file omits."}]}""",
                out.toString(StandardCharsets.UTF_8).strip().replaceAll("\"[^\"]*a\\.yaml", "\"a.yaml"));
        assertEquals(List.of(), changes);
    }

    @Test
    void shouldExitWithZeroOnlyIfNoDifferenceIsLeft() throws IOException {
        assertEquals(0, run(Samples.topic("old", "partitions: 1, replicas: 2"), "--execute"), this::output);
        assertEquals(2, run(Samples.topic("old", "replicas: 3"), "--execute"), this::output);
        assertTrue(output().contains("kafka-balance.sh --replication-factor 3 --topic old"), this::output);
    }

    @Test
    void shouldAddAclsBeforeItRemovesAnyAndSetOnlyMissingPasswords() throws IOException {
        assertEquals(0, run(FILES, APPLY + " --secret-env alice/password=PASSWORD"), this::output);

        assertEquals(List.of("topic", "setting", "+acl", "-acl", "bob"), changes);
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
    void shouldSayAfterASignalThatChangesMayHaveBeenApplied() throws IOException {
        Files.writeString(folder.resolve("a.yaml"), Samples.user("alice", ACLS));
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ResourcesCommand.class.getName(),
                        "--bootstrap-server=" + cluster.bootstrap(),
                        "--from=" + folder,
                        "--execute",
                        "--allow-dangerous")
                .start();
        cluster.serve(ApiKeys.DELETE_ACLS, (id, request) -> {
            command.toHandle().destroy();
            command.onExit().join();
            return new DeleteAclsResponseData();
        });

        String said = new String(command.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

        assertTrue(said.contains("some changes may have been applied"), said);
        assertEquals(List.of("+acl"), changes);
    }

    @Test
    void shouldResetAPasswordOnRequest() throws IOException {
        assertEquals(
                0, run(FILES, APPLY + " --secret-env alice/password=PASSWORD --reset-password alice"), this::output);

        assertEquals(List.of("alice", "bob"), changes.subList(4, changes.size()));
    }

    @Test
    void shouldRemoveNoAclAfterAnAdditionHasFailed() throws IOException {
        ofNewAcl = Errors.UNKNOWN_SERVER_ERROR;

        assertEquals(1, run(FILES, APPLY), this::output);

        assertEquals(List.of("topic", "setting", "+acl"), changes);
        assertTrue(output().contains("Changes: 2 planned (1 dangerous), 2 applied, 1 failed."), this::output);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            NONE                       | ALTER    | --execute | add --allow-dangerous
            INVALID_CONFIG             | ALTER    |           | a.yaml:9)
            TOPIC_AUTHORIZATION_FAILED | ALTER    |           | needs AlterConfigs on the topic
            NONE                       | DESCRIBE |           | needs Alter on the cluster
            NONE                       | ALTER    | --execute --allow-dangerous --secret-env bob/password=hunter2 | is not set
            NONE                       | ALTER    | --execute --allow-dangerous --reset-password alice | --secret-file alice/password
            NONE                       | ALTER    | --execute --allow-dangerous --reset-password carol | no such user
            """)
    void shouldChangeNothingIfOneChangeCannotBeMade(Errors error, AclOperation operation, String words, String expected)
            throws IOException {
        ofSettings = error;
        allowed = operation;

        assertEquals(1, run(FILES, words == null ? APPLY : words), this::output);

        assertEquals(List.of(), changes);
        assertTrue(output().contains(expected), this::output);
    }

    @Test
    void shouldCompareForAUserWhoMayOnlyRead() throws IOException {
        ofSettings = Errors.TOPIC_AUTHORIZATION_FAILED;
        allowed = AclOperation.DESCRIBE;

        assertEquals(2, run(FILES, "--json"), this::output);
    }

    @Test
    void shouldRefuseAclsWithoutAnAuthorizer() throws IOException {
        cluster.serve(ApiKeys.DESCRIBE_ACLS, (id, request) -> new DescribeAclsResponseData()
                .setErrorCode(Errors.SECURITY_DISABLED.code()));

        assertEquals(1, run(FILES, APPLY), this::output);

        assertEquals(List.of(), changes);
        assertTrue(output().contains("The brokers have no authorizer"), this::output);
    }

    @Test
    void shouldExportNothingIfATopicIsHidden() throws IOException {
        var broker = new MetadataResponseData.MetadataResponseBroker()
                .setNodeId(1)
                .setHost("localhost")
                .setPort(Integer.parseInt(cluster.bootstrap().replace("localhost:", "")));
        var hidden = new MetadataResponseData.MetadataResponseTopic()
                .setName("old")
                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        cluster.serve(ApiKeys.METADATA, (id, request) -> new MetadataResponseData()
                .setBrokers(List.of(broker))
                .setControllerId(1)
                .setTopics(((MetadataRequestData) request).topics() == null ? List.of() : List.of(hidden)));
        PrintStream stream = new PrintStream(err, true, StandardCharsets.UTF_8);

        int exitCode = new ResourcesCommand(stream, stream, Map.of())
                .run("--bootstrap-server", cluster.bootstrap(), "--export", folder.toString());

        assertEquals(1, exitCode, this::output);
        assertTrue(output().contains("needs Describe on the topic old"), this::output);
        assertEquals(List.of(), YamlFiles.find(folder));
    }
}
