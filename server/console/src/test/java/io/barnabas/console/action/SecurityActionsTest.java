package io.barnabas.console.action;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.acl.Acls;
import io.barnabas.common.Time;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import io.barnabas.common.message.CreateAclsRequestData;
import io.barnabas.common.message.CreateAclsResponseData;
import io.barnabas.common.message.CreateAclsResponseData.AclCreationResult;
import io.barnabas.common.message.DeleteAclsRequestData;
import io.barnabas.common.message.DeleteAclsResponseData;
import io.barnabas.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.console.access.FakeUser;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.FakeCluster;
import io.barnabas.console.page.Html;
import io.barnabas.console.page.Templates;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.security.AclAuthorizer;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.AuthorizerLogger;
import io.barnabas.server.security.FixedAcls;
import io.barnabas.server.security.KafkaPrincipal;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the actions on ACLs, users and quotas. Alice is at 127.0.0.1, and the brokers log in as "broker" from 10.0.0.1. */
class SecurityActionsTest {
    private static final Pattern TOKEN = Pattern.compile("name=\"token\" value=\"([^\"]+)\"");
    private static final String ALLOW_BROKERS = "Allow broker All Cluster kafka-cluster";

    private static final Set<String> SCRAM_USERS = Set.of("alice", "bob", "broker", "Broker", "spaced ");

    private final FakeCluster cluster = new FakeCluster(1).topic("orders", List.of(1));
    private final Set<String> denied = new HashSet<>();
    private User user = FakeUser.without("alice", denied);
    private final List<String> audited = new ArrayList<>();
    private final ActionPages pages = new ActionPages(Time.SYSTEM, 1, new Templates(), new Auditor() {
        @Override
        public void onConsoleAction(AuthorizableRequest user, Subject subject, String action, Outcome outcome) {
            audited.add(user.principal() + " " + subject.operation() + " " + subject.resource() + ": " + action);
        }
    });
    /** The requests that have changed something. */
    private final List<ApiMessage> changes = new ArrayList<>();

    private final List<AclBinding> acls = new ArrayList<>();
    private final List<DescribeClientQuotasResponseData.EntryData> quotas = new ArrayList<>();
    private AuthorizerConfig rules = new AuthorizerConfig(Set.of(), false, 0);
    private ScramMechanism scram = ScramMechanism.SCRAM_SHA_512;

    @BeforeEach
    void respond() {
        cluster.sendResponse(
                CreateAclsRequestData.class,
                request -> change(request, new CreateAclsResponseData().setResults(List.of(new AclCreationResult()))));
        cluster.sendResponse(
                DeleteAclsRequestData.class,
                request -> change(
                        request, new DeleteAclsResponseData().setFilterResults(List.of(new DeleteAclsFilterResult()))));
        cluster.sendResponse(
                AlterUserScramCredentialsRequestData.class,
                request -> change(
                        request,
                        new AlterUserScramCredentialsResponseData()
                                .setResults(List.of(new AlterUserScramCredentialsResult()))));
        cluster.sendResponse(AlterClientQuotasRequestData.class, request -> {
            var response = new AlterClientQuotasResponseData()
                    .setEntries(List.of(new AlterClientQuotasResponseData.EntryData()));
            return request.validateOnly() ? response : change(request, response);
        });
        cluster.sendResponse(DescribeClientQuotasRequestData.class, request -> new DescribeClientQuotasResponseData()
                .setEntries(quotas));
        cluster.sendResponse(DescribeUserScramCredentialsRequestData.class, request -> {
            String name = request.users().get(0).name();
            var result = new DescribeUserScramCredentialsResult()
                    .setUser(name)
                    .setErrorCode((SCRAM_USERS.contains(name) ? Errors.NONE : Errors.RESOURCE_NOT_FOUND).code())
                    .setCredentialInfos(List.of(new CredentialInfo()
                            .setMechanism(ScramMechanism.SCRAM_SHA_512.type())
                            .setIterations(8192)));
            return new DescribeUserScramCredentialsResponseData().setResults(List.of(result));
        });
    }

    private ApiMessage change(ApiMessage request, ApiMessage response) {
        changes.add(request);
        return response;
    }

    private BrokerIdentity identity() {
        return new BrokerIdentity(
                Set.of(new KafkaPrincipal("User", "broker")),
                Set.copyOf(BrokerIdentity.resolve("10.0.0.1")),
                scram,
                Set.of("broker"),
                rules);
    }

    /** An authorizer that lists the ACLs as they are when it is asked. */
    private Authorizer withAcls() {
        return (Authorizer) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Authorizer.class},
                (proxy, method, arguments) -> method.invoke(
                        new AclAuthorizer(rules, new FixedAcls(Acls.of(acls)), new AuthorizerLogger(false)),
                        arguments));
    }

    /** @param query such as {@code user=bob&password=x} */
    private String preview(String action, String query) {
        PooledAuthorizer authorizer = new PooledAuthorizer(withAcls(), null);
        AclChanges ofAcls = new AclChanges(cluster.brokers, 1, cluster.metadata::image, authorizer, this::identity);
        UserChanges ofUsers = new UserChanges(cluster.brokers, 1, cluster.metadata::image, authorizer, this::identity);
        QuotaChanges ofQuotas = new QuotaChanges(cluster.brokers, 1, this::identity);
        Map<String, Action> actions = Map.of(
                "acl", ofAcls::planCreation,
                "delete-acl", ofAcls::planDeletion,
                "user", ofUsers::planPassword,
                "delete-user", ofUsers::planDeletion,
                "quota", ofQuotas::planLimit,
                "delete-quota", ofQuotas::planDeletion);
        return Html.of(pages.preview(actions.get(action)).show(Html.request(query.split("[&=]")), user));
    }

    private String confirm(String preview) {
        Matcher token = TOKEN.matcher(preview);
        assertTrue(token.find(), preview);
        return Html.visible(pages.confirm(Html.request("token", token.group(1)), user));
    }

    /** @param expected {@code refused: TEXT}, {@code warned: TEXT}, or {@code harmless} */
    private static void assertOutcome(String expected, String preview) {
        String[] parts = expected.split(": ", 2);
        String outcome = !TOKEN.matcher(preview).find()
                ? "refused"
                : preview.contains("class=\"destructive\"") ? "warned" : "harmless";
        assertEquals(parts[0], outcome, preview);
        assertTrue(parts.length == 1 || preview.contains(parts[1]), preview);
    }

    /** Reads {@code Allow bob Read Topic shop.* [HOST]}. */
    private static AclBinding acl(String text) {
        String[] words = (text.strip() + " *").split(" ", -1);
        boolean isPrefix = words[4].matches(".+\\*");
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.ofName(words[3]),
                        isPrefix ? words[4].replace("*", "") : words[4],
                        isPrefix ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        "User:" + words[1],
                        words[5],
                        AclOperation.ofTitle(words[2]),
                        AclPermissionType.ofTitle(words[0])));
    }

    /** Previews the creation of an ACL, or with a minus its deletion. */
    private String previewAcl(String change) {
        boolean isDeletion = change.startsWith("-");
        AclBinding acl = acl(change.substring(isDeletion ? 1 : 0));
        boolean isPrefix = acl.pattern().patternType() == PatternType.PREFIXED;
        return preview(
                isDeletion ? "delete-acl" : "acl",
                "principal=%s&permission=%s&operation=%s&type=%s&name=%s&prefix=%s&host=%s"
                        .formatted(
                                acl.entry().principal(),
                                acl.entry().permissionType().title(),
                                acl.entry().operation().title(),
                                acl.pattern().resourceType().title(),
                                acl.pattern().name() + (isPrefix && !isDeletion ? "*" : ""),
                                isPrefix,
                                acl.entry().host()));
    }

    /** Stores a quota for an entity such as {@code user=*}. */
    private void store(String entity, String key, double limit) {
        String[] parts = entity.split("=", -1);
        quotas.add(new DescribeClientQuotasResponseData.EntryData()
                .setEntity(List.of(new DescribeClientQuotasResponseData.EntityData()
                        .setEntityType(parts[0])
                        .setEntityName(parts[1].equals("*") ? null : parts[1])))
                .setValues(List.of(new DescribeClientQuotasResponseData.ValueData()
                        .setKey(key)
                        .setValue(limit))));
    }

    @ParameterizedTest
    @CsvSource({
        "acl, add=producer&principal=bob&topic=t, ALTER, CreateAcls t: Allow User:bob as a producer on Topic t",
        "delete-acl, type=Topic&name=x&principal=User:bob&host=*&operation=Read&permission=Allow, ALTER,"
                + " DeleteAcls x: Delete the ACL: Allow User:bob Read on Topic x",
        "user, user=bob&password=p&repeated=p, ALTER, AlterUserScramCredentials bob: Change the password of bob",
        "delete-user, user=bob, ALTER, AlterUserScramCredentials bob: Delete user bob",
        "quota, user=*&key=request_percentage&limit=50, ALTER_CONFIGS,"
                + " AlterClientQuotas user=<default>: Set request_percentage of default user to 50",
        "delete-quota, user=bob&key=request_percentage, ALTER_CONFIGS, AlterClientQuotas user=bob: Delete request_percentage of user bob"
    })
    void shouldNeedExactlyKafkasPermissionInBothSteps(
            String action, String query, AclOperation needed, String auditLine) {
        // Given
        acls.add(acl("Allow bob Read Topic x"));
        store("user=bob", "request_percentage", 20);
        String preview = preview(action, query);

        // When
        denied.add(needed + " CLUSTER kafka-cluster");

        // Then
        assertTrue(confirm(preview).contains("has no permission"));
        assertOutcome("refused: has no permission", preview(action, query));
        assertEquals(List.of(), changes);

        // When
        denied.clear();
        EnumSet.complementOf(EnumSet.of(needed)).forEach(other -> denied.add(other + " CLUSTER kafka-cluster"));
        confirm(preview(action, query));

        // Then
        assertEquals(1, changes.size());
        assertEquals("User:alice " + auditLine, audited.get(1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            false | Allow broker All Cluster kafka-cluster | Deny broker ClusterAction Cluster kafka-cluster | refused: loses ClusterAction on the
            false | Allow broker All Cluster kafka-cluster | Deny bob ClusterAction Cluster kafka-cluster | harmless
            false | Allow broker All Cluster kafka-cluster | Deny * Alter Cluster kafka-cluster | refused: loses Alter on the cluster
            false | Allow broker All Cluster kafka-cluster | Deny * All Cluster kafka-cluster 10.0.0.1 | refused: lock out the brokers
            false | Allow broker All Cluster kafka-cluster | Deny * All Cluster kafka-cluster 10.0.0.2 | harmless
            false | Allow broker All Cluster kafka-cluster | -Allow broker All Cluster kafka-cluster | refused: lock out the brokers
            false | Allow broker All Cluster * | -Allow broker All Cluster * | refused: lock out the brokers
            false | Allow broker All Cluster kafka*; Allow broker All Cluster * | -Allow broker All Cluster * | harmless
            false | Allow * ClusterAction Cluster kafka* | -Allow * ClusterAction Cluster kafka* | refused: lock out the brokers
            false | Allow broker All Topic * | Deny * Read Topic shop.* | refused: loses Read on Topic shop.*
            false | Allow broker All Topic shop.a | Deny * Read Topic shop.* | refused: loses Read on Topic shop.a
            false | Allow broker All Topic shop.* | Deny * Read Topic * | refused: loses Read on Topic shop.*
            false | Allow broker All Topic shop.* | Deny * Read Topic bank.* | harmless
            false | Allow broker All Topic *; Allow broker All Topic a* | -Allow broker All Topic * | refused: on Topic *
            false | Allow broker All Topic *; Allow broker All Topic a* | -Allow broker All Topic a* | harmless
            true  | | Allow alice All Cluster kafka-cluster | refused: lock out the brokers
            true  | | Allow * All Cluster kafka-cluster | warned: first ACL for the cluster
            true  | | Allow alice All Topic orders | refused: on Topic orders
            true  | | Allow alice All TransactionalId t | warned: first ACL for TransactionalId t
            true  | Allow broker All Topic * | Allow bob Read Topic orders | harmless
            true  | Allow broker All Topic * | -Allow broker All Topic * | warned: all users get full access
            true  | | Allow broker All Cluster kafka-cluster | warned: You can then no longer open the console
            false | Allow alice All Cluster kafka-cluster | Deny alice Alter Cluster kafka-cluster | warned: You cannot undo this yourself
            false | Allow alice All Cluster kafka-cluster | Deny alice Alter Cluster kafka-cluster 10.0.0.2 | harmless
            false | Allow alice Read Group g | -Allow alice Read Group g | warned: You lock yourself out: User:alice loses Read, Describe
            false | Allow CN2 ClusterAction Cluster * | -Allow CN2 ClusterAction Cluster * | warned: User:CN2 loses ClusterAction
            """)
    void shouldRefuseAclsThatLockOutTheBrokersAndWarnTheUser(
            boolean isOpen, String present, String change, String outcome) {
        rules = new AuthorizerConfig(Set.of(), isOpen, 0);
        Stream.ofNullable(present).flatMap(all -> Stream.of(all.split(";"))).forEach(each -> acls.add(acl(each)));

        assertOutcome(outcome, previewAcl(change));
    }

    @Test
    void shouldKnowThatNoAclLocksOutASuperUser() {
        rules = new AuthorizerConfig(Set.of("User:broker", "User:alice"), false, 0);
        acls.add(acl("Allow * All Topic *"));

        assertOutcome("harmless", previewAcl("Deny * All Topic *"));
    }

    @Test
    void shouldCheckForLockoutsAgainAtTheConfirmation() {
        // Given
        String own = "Allow alice All Group g";
        List<AclBinding> spare = List.of(acl("Allow broker All Cluster *"), acl("Allow alice All Group *"));
        acls.addAll(spare);
        acls.addAll(List.of(acl(ALLOW_BROKERS), acl(own)));
        store("user=broker", "producer_byte_rate", 1e9);
        String ofBrokers = previewAcl("-" + ALLOW_BROKERS);
        String ofUser = previewAcl("-" + own);
        String quota = preview("quota", "user=*&key=producer_byte_rate&limit=1");

        // When
        acls.removeAll(spare);
        quotas.clear();

        // Then
        assertTrue(confirm(ofBrokers).contains("lock out the brokers"));
        assertTrue(confirm(ofUser).contains("new warning"));
        assertTrue(confirm(quota).contains("starve the brokers"));
        assertEquals(List.of(), changes);
    }

    @Test
    void shouldCreateTheMissingAclsOfAPreset() {
        acls.add(acl("Allow bob Describe Topic shop.*"));

        confirm(preview("acl", "add=consumer&principal=bob&topic=shop.*&group=*"));

        assertEquals(
                List.of("User:bob READ TOPIC PREFIXED shop.", "User:bob READ GROUP LITERAL *"),
                ((CreateAclsRequestData) changes.get(0))
                        .creations().stream()
                                .map(each -> each.principal() + " " + AclOperation.forCode(each.operation()) + " "
                                        + ResourceType.forCode(each.resourceType()) + " "
                                        + PatternType.forCode(each.resourcePatternType()) + " " + each.resourceName())
                                .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "acl, add=producer&principal=bob&topic=a*b, refused: only stand at the end",
        "acl, add=producer&principal=bob&topic=a&host=example.com, refused: one IP address",
        "acl, add=producer&principal=bob&topic=a&host=::1, harmless: 0:0:0:0:0:0:0:1",
        "acl, principal=bob&type=Group&name=g&operation=Write&permission=Allow, refused: Group has no operation Write",
        "user, user=new&password=a&repeated=b&mechanism=SCRAM-SHA-256, refused: the same password twice",
        "user, user=new&password=a&repeated=a&mechanism=SCRAM-SHA-256, harmless: Create user new",
        "user, user=broker&password=a&repeated=a&mechanism=SCRAM-SHA-256, refused: lock out the brokers",
        "delete-user, user=broker, refused: lock out the brokers",
        "delete-user, user=Broker, warned: Its clients can no longer log in",
        "delete-user, user=new, refused: no user new",
        "quota, user=bob&key=producer_byte_rate&limit=1.5 MB, 'harmless: 1,500,000'",
        "quota, user=bob&key=producer_byte_rate&limit=0, refused: above 0",
        "quota, user=bob&key=connection_creation_rate&limit=50, refused: IP address alone",
        "quota, user=bob&key=producer_byte_rate&limit=1, harmless",
        "quota, user=alice&key=producer_byte_rate&limit=1, warned: your own clients",
        "quota, user=broker&key=producer_byte_rate&limit=1, refused: starve the brokers",
        "quota, user=broker&client-id=x&key=request_percentage&limit=1, refused: starve the brokers",
        "quota, user=*&key=consumer_byte_rate&limit=99 kB, refused: starve the brokers",
        "quota, user=*&key=consumer_byte_rate&limit=100 kB, harmless",
        "quota, client-id=*&key=request_percentage&limit=1, refused: starve the brokers",
        "quota, client-id=console&key=request_percentage&limit=1, refused: starve the brokers",
        "quota, client-id=app&key=request_percentage&limit=1, harmless",
        "quota, ip=*&key=connection_creation_rate&limit=1, refused: starve the brokers",
        "quota, ip=::ffff:10.0.0.1&key=connection_creation_rate&limit=1, refused: starve the brokers",
        "quota, ip=10.0.0.2&key=connection_creation_rate&limit=1, harmless"
    })
    void shouldRefuseOnlyWhatIsWrongOrHarmsTheBrokers(String action, String query, String outcome) {
        assertOutcome(outcome, preview(action, query));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            acl   | add=producer&topic=orders&principal=ali*            | refused: would match nobody
            acl   | add=producer&topic=orders&principal=User:ali*       | refused: would match nobody
            acl   | add=producer&topic=orders&principal=User:           | refused: Enter the name of a user
            acl   | add=producer&principal=user: bob\u00a0&topic=orders  | harmless: Allow User:bob as
            acl   | add=producer&principal=User:spaced &topic=orders    | harmless: Allow User:spaced  as
            acl   | add=producer&topic=orders&principal=Users:bob       | harmless: enter User:Users:bob
            acl   | add=producer&topic=orders&principal=bop             | harmless: There is no SCRAM user
            acl   | add=producer&principal=bob&topic=order              | harmless: There is no topic order yet
            acl   | add=producer&principal=bob&topic=shop*              | harmless: no topic that begins with shop
            acl   | add=producer&principal=bob&topic=orders,payments    | refused: No topic can match
            acl   | add=producer&principal=bob&topic=.*                 | refused: No topic can match
            acl   | add=producer&principal=old&topic=orders             | harmless: An existing ACL denies this
            acl   | principal=bob&permission=Allow&operation=Alter&type=Cluster&name=orders | refused: has no name
            acl   | principal=bob&permission=Allow&operation=CreateTokens&type=User&name=al | harmless: on User User:al
            quota | user=User:bob&key=request_percentage&limit=50 %     | harmless: of user bob to 50
            quota | user=bob &key=producer_byte_rate&limit=10 MB/s      | harmless: of user bob to 10,000,000
            quota | user=stored &key=request_percentage&limit=50        | harmless: of user stored  to 50
            quota | user=User:*&key=request_percentage&limit=50         | harmless: of default user to 50
            quota | user=bop&key=request_percentage&limit=50            | harmless: There is no SCRAM user
            quota | client-id= app &key=request_percentage&limit=50     | harmless: of client-id app to 50
            quota | client-id=app-*&key=request_percentage&limit=50     | refused: would match nobody
            quota | user=bob&key=producer_byte_rate&limit=50%           | refused: such as 10 MB/s
            quota | user=bob&key=producer_byte_rate&limit=10 Mb/s       | refused: such as 10 MB/s
            quota | user=bob&key=request_percentage&limit=10 MB         | refused: such as 50 %
            user  | user=User:new &password=a&repeated=a&mechanism=SCRAM-SHA-256 | harmless: Create user new</h1>
            user  | user=spaced &password=a&repeated=a                  | warned: password of spaced </h1>
            user  | user=*&password=a&repeated=a&mechanism=SCRAM-SHA-256   | refused: stands for all users
            user  | user=old&password=a&repeated=a&mechanism=SCRAM-SHA-256 | warned: 1 existing ACL: Deny User:old Write
            user  | user=bob&password=a &repeated=a                     | refused: the same password twice
            """)
    void shouldStoreOnlyWhatHasAnEffectAndSayWhatIsInDoubt(String action, String query, String outcome) {
        acls.add(acl("Deny old Write Topic ord*"));
        store("user=stored ", "request_percentage", 20);

        assertOutcome(outcome, preview(action, query));
    }

    @Test
    void shouldDoubtNeitherWhatExistsNorWhatTheUserMayNotKnow() {
        denied.add("DESCRIBE TOPIC secret");
        String previews = preview("acl", "add=producer&principal=bob&topic=ord*")
                + preview("acl", "add=producer&principal=*&topic=secret");
        denied.add("DESCRIBE CLUSTER kafka-cluster");
        previews += preview("quota", "user=bop&key=request_percentage&limit=50");

        assertEquals(3, TOKEN.matcher(previews).results().count(), previews);
        assertFalse(previews.contains("There is no"), previews);
    }

    @Test
    void shouldAcceptTheNameOfAWildcardCertificate() {
        assertEquals("CN=*.example.com", UserNames.literal("CN=*.example.com "));
    }

    @Test
    void shouldDeleteACredentialThatTheBrokersDoNotUse() {
        scram = null;

        assertOutcome("warned: Its clients", preview("delete-user", "user=broker"));
    }

    @Test
    void shouldWarnBeforeUsersChangeTheirOwnLogin() {
        var origin =
                new User.Origin("SASL", SecurityProtocol.SASL_SSL, new PooledAuthorizer(Authorizer.ALLOW_ALL, null));
        user = new User(user.principal(), user.clientAddress(), origin);

        assertOutcome("warned: You lock yourself out", preview("delete-user", "user=alice"));
        assertOutcome("warned: your own password", preview("user", "user=alice&password=a&repeated=a"));
    }

    @Test
    void shouldKeepTheQuotaThatProtectsTheBrokersFromALowDefault() {
        store("user=broker", "producer_byte_rate", 1e9);
        store("user=*", "producer_byte_rate", 1000);

        assertOutcome("refused: starve the brokers", preview("delete-quota", "user=broker&key=producer_byte_rate"));
        assertOutcome("warned: your own clients", preview("quota", "user=*&key=producer_byte_rate&limit=500"));
        assertOutcome("harmless", preview("delete-quota", "defaults=user&key=producer_byte_rate"));
    }

    @Test
    void shouldReplaceEveryCredentialAndRepeatThePasswordNowhere() {
        // When
        String preview = preview("user", "user=bob&password=hush&repeated=hush&mechanism=SCRAM-SHA-256");
        String result = confirm(preview);

        // Then
        assertFalse((preview + result + audited + preview("user", "user=bob&password=hush&repeated=hush2"))
                .contains("hush"));
        var credentials = ((AlterUserScramCredentialsRequestData) changes.get(0)).upsertions();
        assertEquals(
                List.of(4096, 8192),
                credentials.stream().map(each -> each.iterations()).toList());
        for (var each : credentials) {
            ScramMechanism mechanism = ScramMechanism.forType(each.mechanism()).orElseThrow();
            assertArrayEquals(
                    ScramCredential.saltPassword(mechanism, "hush", each.salt(), each.iterations()),
                    each.saltedPassword());
        }
    }
}
