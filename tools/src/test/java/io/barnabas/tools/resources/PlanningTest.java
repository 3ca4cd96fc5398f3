package io.barnabas.tools.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.clients.admin.ClientQuotaEntity;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.resources.Change.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the planners and the guard make of files and a cluster. */
class PlanningTest {
    private static final Origin ORIGIN = new Origin(Path.of("a.yaml"), 1);

    private final Plan plan = new Plan();
    private final ClusterState cluster = new ClusterState();
    private final ResourcesOptions options = new ResourcesOptions();

    @TempDir
    Path folder;

    private String verdicts() {
        return plan.changes()
                .map(change -> change.state != State.PLANNED
                        ? change.state.name()
                        : change.danger == null ? "safe" : "dangerous")
                .collect(Collectors.joining(" "));
    }

    private void planAll(Resources wanted) {
        wanted.topics().forEach(topic -> TopicPlanner.plan(plan, topic, cluster.topics.get(topic.name())));
        wanted.users().forEach(new UserPlanner(plan, cluster, new Passwords(options, Map.of()))::plan);
    }

    /** Plans for users whose files have exactly these ACLs. */
    private void planAcls(String before, String users, String after, String ownPrincipal) {
        cluster.acls.addAll(Samples.acls(before));
        UserPlanner planner = new UserPlanner(plan, cluster, new Passwords(options, Map.of()));
        for (String name : users.split(" ")) {
            Map<AclBinding, Origin> acls = new LinkedHashMap<>();
            Samples.acls(after).stream()
                    .filter(acl -> acl.entry().principal().equals("User:" + name))
                    .forEach(acl -> acls.put(acl, ORIGIN));
            planner.plan(new Resources.User(ORIGIN, name, null, acls, Map.of()));
        }
        new LockoutGuard(plan, cluster, options, ownPrincipal).check();
    }

    private void addTopic(String name, ConfigEntry... settings) {
        cluster.topics.put(
                name,
                new ClusterState.Topic(
                        4, 2, false, Stream.of(settings).collect(Collectors.toMap(ConfigEntry::name, each -> each))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            emptyValue = "",
            textBlock =
                    """
            partitions: 4, replicas: 2                              | ''
            partitions: 5                                           | dangerous
            partitions: 3, replicas: 3                              | MANUAL MANUAL
            config: {retention.ms: 999}                             | dangerous
            config: {retention.ms: 1000}                            | safe
            config: {retention.ms: -1}                              | safe
            config: {retention.bytes: 999999999999}                 | dangerous
            config: {local.retention.ms: 999}                       | dangerous
            config: {local.retention.ms: 1000, retention.ms: 5000}  | safe safe
            config: {cleanup.policy: "delete, compact"}             | ''
            config: {cleanup.policy: compact}                       | dangerous
            config: {barnabas.encryption: true}                     | dangerous
            config: {remote.storage.enable: False}                  | safe
            config: {remote.storage.enable: true}                   | dangerous
            config: {min.insync.replicas: 2}                        | safe
            replicas: 3, config: {min.insync.replicas: 3}           | dangerous MANUAL
            config: {min.cleanable.dirty.ratio: "0.50", hidden: x}  | ''
            """)
    void shouldJudgeTheChangesOfATopic(String spec, String expected) throws IOException {
        addTopic(
                "t",
                Samples.setting("retention.ms", "1000", false, ConfigEntry.Type.LONG),
                Samples.setting("retention.bytes", "-1", false, ConfigEntry.Type.LONG),
                Samples.setting("local.retention.ms", "-2", false, ConfigEntry.Type.LONG),
                Samples.setting("remote.storage.enable", "false", false, ConfigEntry.Type.BOOLEAN),
                Samples.setting("cleanup.policy", "compact,delete", true, ConfigEntry.Type.LIST),
                Samples.setting("min.cleanable.dirty.ratio", "0.5", true, ConfigEntry.Type.DOUBLE),
                Samples.setting("hidden", null, true, ConfigEntry.Type.UNKNOWN));

        planAll(Resources.read(Files.writeString(folder.resolve("a.yaml"), Samples.topic("t", spec))));

        assertEquals(expected, verdicts());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            b ALLOW Read Topic abc    | a ALLOW Read Topic abc              | safe
            b ALLOW Read Group abc    | a ALLOW Read Topic abc              | dangerous
            b ALLOW Read Topic ab...  | a ALLOW Read Topic abc              | safe
            b ALLOW Read Topic ab...  | a ALLOW Read Topic abc...           | safe
            b ALLOW Read Topic abc... | a ALLOW Read Topic ab...            | dangerous
            b ALLOW Read Topic abc    | a ALLOW Read Topic abc...           | dangerous
            b ALLOW Read Topic *      | a ALLOW Read Topic abc...           | safe
            b ALLOW Read Topic a...   | a ALLOW Read Topic *                | dangerous
            b ALLOW Read Topic *      | a DENY Read Topic abc               | dangerous
            b ALLOW Read Topic *      | a DENY Read Topic abc db.example    | REFUSED
            b ALLOW Read Topic *      | a ALLOW Read Topic abc 10.0.0.0/8   | dangerous
            b ALLOW Read Topic *      | a ALLOW Read Topic abc 10.0.0.7     | safe
            a ALLOW Read Topic abc db | a ALLOW Read Topic abc db           | ''
            a ALLOW Read Topic abc; a ALLOW CreateTokens User b |           | dangerous
            """)
    void shouldJudgeTheChangesOfAcls(String before, String after, String expected) {
        planAcls(before, "a", after, "User:me");

        assertEquals(expected, verdicts());
    }

    @Test
    void shouldNoteANameThatIsAPrincipal() {
        planAcls(null, "alice User:bob", null, "User:me");

        assertEquals(
                List.of("a.yaml:1: The name User:bob means the principal User:User:bob. For the principal User:bob,"
                        + " remove User: from the name."),
                List.copyOf(plan.notes));
    }

    /** The user of the command is me, or unknown. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            a ALLOW ClusterAction Cluster    | a  |                                     | User:me | REFUSED
            a ALLOW All Cluster              | a  | a ALLOW ClusterAction Cluster       | User:me | safe dangerous
            a ALLOW All Cluster              | a  | a ALLOW ClusterAction Cluster       |         | safe REFUSED
            a ALLOW ClusterAction Cluster    | a  | a ALLOW ClusterAction Cluster kafka-cluster 10.0.0.1 | User:me | safe REFUSED
            * ALLOW ClusterAction Cluster    | a  | a DENY All Cluster kafka-cluster 10.0.0.1 | User:me | REFUSED
            a ALLOW ClusterAction Cluster    | *  | * DENY ClusterAction Cluster        | User:me | REFUSED
            me ALLOW Alter Cluster           | me |                                     | User:me | REFUSED
            me ALLOW Alter Cluster           | me | me ALLOW All Cluster                | User:me | safe dangerous
            * ALLOW Alter Cluster            | *  |                                     | User:me | REFUSED
            a ALLOW Alter Cluster            | a  |                                     | User:me | dangerous
            """)
    void shouldTakeClusterActionFromNobodyAndAlterNotFromItself(
            String before, String users, String after, String own, String expected) {
        planAcls(before, users, after, own);

        assertEquals(expected, verdicts());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                       |            | kafka ALLOW ClusterAction Cluster; me ALLOW Alter Cluster | REFUSED REFUSED
            User:kafka |            | kafka ALLOW ClusterAction Cluster; me ALLOW Alter Cluster | dangerous dangerous
            User:kafka |            | me ALLOW Alter Cluster                                    | REFUSED
            User:kafka | User:kafka | me ALLOW Alter Cluster                                    | dangerous
            User:kafka |            | kafka ALLOW ClusterAction Cluster                         | REFUSED
            User:kafka | User:me    | kafka ALLOW ClusterAction Cluster                         | dangerous
            """)
    void shouldRefuseAFirstAclOfTheClusterThatMayLockOut(
            String broker, String superUser, String acls, String expected) {
        Stream.ofNullable(broker).forEach(options.brokerPrincipals::add);
        Stream.ofNullable(superUser).forEach(options.superUsers::add);

        planAcls(null, "kafka me", acls, "User:me");

        assertEquals(expected, verdicts());
    }

    @ParameterizedTest
    @CsvSource({
        "PLAINTEXT, PLAIN, '', User:ANONYMOUS",
        "SSL, PLAIN, '',",
        "sasl_ssl, SCRAM-SHA-512, '', User:me",
        "SASL_SSL, SCRAM-SHA-512, tokenauth=true,",
        "SASL_SSL, GSSAPI, '',"
    })
    void shouldKnowItsPrincipalOnlyFromAUserName(String protocol, String mechanism, String option, String expected) {
        String login = "Module required username=\"me\" " + option + ";";

        assertEquals(
                expected,
                LockoutGuard.principalOf(
                        Map.of("security.protocol", protocol, "sasl.mechanism", mechanism, "sasl.jaas.config", login)));
    }

    @Test
    void shouldFindNoDifferenceToAnExportWhateverTheNames() throws IOException {
        // Given
        for (String name : List.of("orders", "Orders", "_", "no", "1e3", "007", "nul", "x".repeat(249))) {
            addTopic(name, Samples.setting("flush.ms", "9223372036854775807", true, ConfigEntry.Type.LONG));
        }
        addTopic(
                "moving",
                Samples.setting("hidden", null, true, ConfigEntry.Type.UNKNOWN),
                Samples.setting("leader.replication.throttled.replicas", "0:1", true, ConfigEntry.Type.LIST));
        cluster.acls.addAll(
                Samples.acls(
                        "* ALLOW Read Topic *; ../x DENY Read Group null... 10.0.0.1; CN=a,O=b ALLOW All Cluster;"
                                + " CN=a ALLOW Read Group ~; a ALLOW Read Group \u00e4\n#; a ALLOW CreateTokens User b; Team:a ALLOW Read Group g"));
        cluster.quotas.put(
                "a", Map.of("producer_byte_rate", 1e10, "request_percentage", 0.5, "controller_mutation_rate", 1e-7));
        cluster.otherQuotas.add(new ClientQuotaEntity(Map.of("user", "a", "client-id", "b")));
        cluster.credentials.put("a", List.of(ScramMechanism.values()));

        // When
        Export export = Export.write(folder, cluster);
        Resources files = Resources.read(folder);
        planAll(files);

        // Then
        assertEquals("", verdicts());
        assertEquals(List.of(9, 5), List.of(files.topics().size(), files.users().size()));
        assertEquals(
                14,
                YamlFiles.find(folder).stream()
                        .map(file -> file.getFileName().toString())
                        .filter(name -> name.matches("[a-z0-9][a-z0-9-]*\\.yaml") && !name.equals("nul.yaml"))
                        .count());
        assertEquals(
                """
                {"topicCount":9,"userCount":5,"omitted":[\
                {"message":"Topic moving: hidden, whose value the brokers hide"},\
                {"message":"Topic moving: leader.replication.throttled.replicas, which belongs to a reassignment"},\
                {"message":"User:a: the ACL ALLOW CreateTokens on User \\"b\\""},\
                {"message":"Team:a: the ACL ALLOW Read on Group \\"g\\""},\
                {"message":"User:a: the login with SCRAM-SHA-256"},\
                {"message":"User:a: the quota request_percentage=0.5"},\
                {"message":"The quotas of client-id b with user a"}],"notes":[\
                {"message":"This command reads the file of User:*, but Kubernetes would refuse the name in it."},\
                {"message":"This command reads the file of User:../x, but Kubernetes would refuse the name in it."},\
                {"message":"This command reads the file of User:CN=a,O=b, but Kubernetes would refuse the name in it."}]}""",
                export.json().toString());
        assertThrows(TerseException.class, () -> Export.checkIsFree(folder));
    }
}
