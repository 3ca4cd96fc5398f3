package io.barnabas.clients.admin;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.clients.FakeBroker;
import io.barnabas.clients.admin.UserScramCredentialAlteration.Deletion;
import io.barnabas.clients.admin.UserScramCredentialAlteration.Upsertion;
import io.barnabas.common.config.Password;
import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls about the credentials and quotas of users. */
@Timeout(30)
class UserCallsTest {
    private final AtomicReference<ApiMessage> requested = new AtomicReference<>();
    private FakeBroker broker;
    private Admin admin;

    @BeforeEach
    void start() throws IOException {
        broker = new FakeBroker();
        admin = Admin.create(Map.of("bootstrap.servers", broker.address(), "retry.backoff.ms", "10"));
    }

    @AfterEach
    void stop() throws IOException {
        admin.close();
        broker.close();
    }

    private void respond(ApiKeys api, ApiMessage response) {
        broker.serve(api, request -> {
            requested.set(request);
            return response;
        });
    }

    private static AlterUserScramCredentialsResponseData altered(Errors error, String... users) {
        AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
        for (String user : users) {
            response.results()
                    .add(new AlterUserScramCredentialsResult()
                            .setUser(user)
                            .setErrorCode(error.code())
                            .setErrorMessage("text"));
        }
        return response;
    }

    private static Upsertion upsertion(String user, int iterations, String password) {
        return new Upsertion(user, ScramMechanism.SCRAM_SHA_256, iterations, new Password(password));
    }

    @Test
    void shouldSendSaltedPasswordsOnly() throws Exception {
        // Given
        respond(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, altered(Errors.NONE, "alice", "bob"));

        // When
        Map<String, CompletableFuture<Void>> futures = admin.alterUserScramCredentials(
                List.of(upsertion("alice", 4096, "pencil"), new Deletion("bob", ScramMechanism.SCRAM_SHA_512)));
        futures.get("alice").get();
        futures.get("bob").get();

        // Then
        AlterUserScramCredentialsRequestData request = (AlterUserScramCredentialsRequestData) requested.get();
        var sent = request.upsertions().get(0);
        assertArrayEquals(
                ScramCredential.saltPassword(ScramMechanism.SCRAM_SHA_256, "pencil", sent.salt(), 4096),
                sent.saltedPassword());
        assertEquals(16, sent.salt().length);
        assertEquals(2, request.deletions().get(0).mechanism());
        assertFalse(upsertion("alice", 4096, "pencil").toString().contains("pencil"));
    }

    @Test
    void shouldNotSendWhatIsRefusedAnyway() {
        respond(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, altered(Errors.NONE, "alice"));

        Map<String, CompletableFuture<Void>> futures = admin.alterUserScramCredentials(List.of(
                upsertion("", 4096, "p"), upsertion("bob", 4096, ""), upsertion("carl", Integer.MAX_VALUE, "p")));

        assertEquals("Username must not be empty", failure(futures.get("")));
        assertEquals("Password must not be empty", failure(futures.get("bob")));
        assertEquals("Too many iterations", failure(futures.get("carl")));
        assertNull(requested.get());
    }

    private static String failure(CompletableFuture<?> future) {
        return assertThrows(ExecutionException.class, future::get).getCause().getMessage();
    }

    @Test
    void shouldAskAgainWhenTheControllerHasMoved() throws Exception {
        broker.serve(
                ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                request ->
                        altered(requested.getAndSet(request) == null ? Errors.NOT_CONTROLLER : Errors.NONE, "alice"));

        admin.alterUserScramCredentials(List.of(new Deletion("alice", ScramMechanism.SCRAM_SHA_256)))
                .get("alice")
                .get();
    }

    @Test
    void shouldDescribeCredentials() throws Exception {
        // Given
        DescribeUserScramCredentialsResponseData response = new DescribeUserScramCredentialsResponseData();
        response.results()
                .add(new DescribeUserScramCredentialsResult()
                        .setUser("alice")
                        .setCredentialInfos(List.of(
                                new CredentialInfo().setMechanism((byte) 2).setIterations(8192))));
        response.results()
                .add(new DescribeUserScramCredentialsResult()
                        .setUser("bob")
                        .setErrorCode(Errors.RESOURCE_NOT_FOUND.code())
                        .setErrorMessage("no bob"));
        respond(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, response);

        // When
        List<UserScramCredentials> users =
                admin.describeUserScramCredentials(List.of()).get();

        // Then
        assertNull(((DescribeUserScramCredentialsRequestData) requested.get()).users());
        assertEquals(
                List.of(new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192)),
                users.get(0).credentials());
        assertNull(users.get(0).failure());
        assertEquals("no bob", users.get(1).failure().getMessage());
    }

    @Test
    void shouldFailIfTheWholeRequestIsRefused() {
        respond(
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                new DescribeUserScramCredentialsResponseData()
                        .setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                        .setErrorMessage("no"));
        respond(
                ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                new DescribeClientQuotasResponseData()
                        .setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                        .setErrorMessage("no")
                        .setEntries(null));

        assertEquals("no", failure(admin.describeUserScramCredentials(List.of("a"))));
        assertEquals("no", failure(admin.describeClientQuotas(new ClientQuotaFilter(List.of(), true))));
    }

    @Test
    void shouldDescribeQuotas() throws Exception {
        // Given
        var entry = new DescribeClientQuotasResponseData.EntryData();
        entry.entity()
                .add(new DescribeClientQuotasResponseData.EntityData()
                        .setEntityType(ClientQuotaEntity.USER)
                        .setEntityName(null));
        entry.values()
                .add(new DescribeClientQuotasResponseData.ValueData()
                        .setKey("producer_byte_rate")
                        .setValue(5));
        respond(ApiKeys.DESCRIBE_CLIENT_QUOTAS, new DescribeClientQuotasResponseData().setEntries(List.of(entry)));

        // When
        var quotas = admin.describeClientQuotas(new ClientQuotaFilter(
                        List.of(
                                new ClientQuotaFilter.Component(
                                        ClientQuotaEntity.USER, ClientQuotaFilter.Match.EXACT, "alice"),
                                new ClientQuotaFilter.Component(
                                        ClientQuotaEntity.CLIENT_ID, ClientQuotaFilter.Match.ANY, null)),
                        true))
                .get();

        // Then
        assertEquals(Map.of(entity(ClientQuotaEntity.USER, null), Map.of("producer_byte_rate", 5.0)), quotas);
        DescribeClientQuotasRequestData request = (DescribeClientQuotasRequestData) requested.get();
        assertEquals("alice", request.components().get(0).match());
        assertEquals(0, request.components().get(0).matchType());
        assertEquals(2, request.components().get(1).matchType());
    }

    private static ClientQuotaEntity entity(String type, String name) {
        Map<String, String> entries = new HashMap<>();
        entries.put(type, name);
        return new ClientQuotaEntity(entries);
    }

    @Test
    void shouldSetAndRemoveQuotas() throws Exception {
        // Given
        ClientQuotaEntity address = entity(ClientQuotaEntity.IP, "127.0.0.1");
        ClientQuotaEntity other = entity(ClientQuotaEntity.IP, null);
        var done = new AlterClientQuotasResponseData.EntryData();
        done.entity()
                .add(new AlterClientQuotasResponseData.EntityData()
                        .setEntityType("ip")
                        .setEntityName("127.0.0.1"));
        respond(ApiKeys.ALTER_CLIENT_QUOTAS, new AlterClientQuotasResponseData().setEntries(List.of(done)));

        // When
        var futures = admin.alterClientQuotas(
                List.of(
                        new ClientQuotaAlteration(
                                address,
                                List.of(
                                        new ClientQuotaAlteration.Op("a", 1.5),
                                        new ClientQuotaAlteration.Op("b", null))),
                        new ClientQuotaAlteration(other, List.of())),
                true);
        futures.get(address).get();

        // Then
        AlterClientQuotasRequestData request = (AlterClientQuotasRequestData) requested.get();
        assertEquals(1.5, request.entries().get(0).ops().get(0).value());
        assertEquals(true, request.entries().get(0).ops().get(1).remove());
        assertEquals(true, request.validateOnly());
        assertEquals("The broker response did not contain a result for the quota entity", failure(futures.get(other)));
    }
}
