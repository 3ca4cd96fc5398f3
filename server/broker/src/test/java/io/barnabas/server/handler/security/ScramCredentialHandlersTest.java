package io.barnabas.server.handler.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import io.barnabas.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import io.barnabas.common.message.AlterUserScramCredentialsResponseData;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsRequestData.UserName;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramCredential;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.handler.FakeContext;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both APIs of SCRAM credentials. The answers were recorded from Apache Kafka 3.9.2. */
class ScramCredentialHandlersTest {
    private static final byte[] SALT = {1, 2, 3};
    private static final byte[] SALTED = new byte[32];

    private final FakeCluster store = new FakeCluster(Runnable::run);
    private final AlterUserScramCredentialsHandler alterHandler =
            new AlterUserScramCredentialsHandler(store, () -> true);
    private final DescribeUserScramCredentialsHandler describeHandler = new DescribeUserScramCredentialsHandler(store);

    /** {@code +user:mechanism:iterations} sets a credential and {@code -user:mechanism} deletes one. */
    private static AlterUserScramCredentialsRequestData alteration(String changes) {
        AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData();
        for (String change : changes.split(";")) {
            String[] parts = change.substring(1).split(":");
            if (change.startsWith("+")) {
                request.upsertions()
                        .add(new ScramCredentialUpsertion()
                                .setName(parts[0])
                                .setMechanism(Byte.parseByte(parts[1]))
                                .setIterations(Integer.parseInt(parts[2]))
                                .setSalt(SALT)
                                .setSaltedPassword(SALTED));
            } else {
                request.deletions()
                        .add(new ScramCredentialDeletion().setName(parts[0]).setMechanism(Byte.parseByte(parts[1])));
            }
        }
        return request;
    }

    private FakeContext send(String changes) {
        return new FakeContext(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0).handledBy(alterHandler, alteration(changes));
    }

    private String alter(String changes) {
        AlterUserScramCredentialsResponseData response = send(changes).response();
        return response.results().stream()
                .map(result -> result.user() + "=" + Errors.forCode(result.errorCode()) + ":" + result.errorMessage())
                .collect(Collectors.joining("; "));
    }

    private FakeContext requestFor(String... users) {
        List<UserName> names = users == null
                ? null
                : Arrays.stream(users).map(user -> new UserName().setName(user)).toList();
        return new FakeContext(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0)
                .handledBy(describeHandler, new DescribeUserScramCredentialsRequestData().setUsers(names));
    }

    private String describe(String... users) {
        DescribeUserScramCredentialsResponseData response = requestFor(users).response();
        assertEquals(Errors.NONE.code(), response.errorCode());
        return response.results().stream()
                .map(result -> result.user() + "="
                        + (result.errorCode() == 0
                                ? result.credentialInfos().stream()
                                        .map(info -> info.mechanism() + ":" + info.iterations())
                                        .collect(Collectors.joining(","))
                                : Errors.forCode(result.errorCode()) + ":" + result.errorMessage()))
                .collect(Collectors.joining("; "));
    }

    @Test
    void shouldStoreCredentialsNextToTheQuotasOfAUser() {
        // Given
        store.alter(ConfigEntity.user("a b*"), present -> Map.of("producer_byte_rate", "5"));

        // When
        String result = alter("+a b*:2:4096");

        // Then
        assertEquals("a b*=NONE:", result);
        Map<String, String> stored =
                store.read(new ConfigEntity("users/a%20b%2A")).join();
        assertEquals("5", stored.get("producer_byte_rate"));
        assertEquals(
                ScramCredential.ofSaltedPassword(ScramMechanism.SCRAM_SHA_512, SALTED, SALT, 4096)
                        .encode(),
                stored.get("SCRAM-SHA-512"));
        assertEquals("a b*=2:4096", describe());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "+:1:4096|=UNACCEPTABLE_CREDENTIAL:Username must not be empty",
                "-:1|=UNACCEPTABLE_CREDENTIAL:Username must not be empty",
                "+x:0:4096|x=UNSUPPORTED_SASL_MECHANISM:Unknown SCRAM mechanism",
                "+x:3:1|x=UNSUPPORTED_SASL_MECHANISM:Unknown SCRAM mechanism",
                "-x:0|x=UNSUPPORTED_SASL_MECHANISM:Unknown SCRAM mechanism",
                "+x:1:4095|x=UNACCEPTABLE_CREDENTIAL:Too few iterations",
                "+x:1:16385|x=UNACCEPTABLE_CREDENTIAL:Too many iterations",
                "-x:1|x=RESOURCE_NOT_FOUND:Attempt to delete a user credential that does not exist",
                "-alice:2|alice=RESOURCE_NOT_FOUND:Attempt to delete a user credential that does not exist",
                "+alice:1:4096;-alice:1|alice=DUPLICATE_RESOURCE:A user credential cannot be altered twice in the same"
                        + " request",
                "-alice:1;-alice:1|alice=DUPLICATE_RESOURCE:A user credential cannot be altered twice in the same"
                        + " request",
                "+alice:1:1;+alice:2:4096|alice=UNACCEPTABLE_CREDENTIAL:Too few iterations",
                "+alice:0:1;+alice:1:1|alice=UNACCEPTABLE_CREDENTIAL:Too few iterations",
                "+alice:1:1;+alice:0:1|alice=UNSUPPORTED_SASL_MECHANISM:Unknown SCRAM mechanism",
                "-x:1;+x:2:4096|x=RESOURCE_NOT_FOUND:Attempt to delete a user credential that does not exist",
            })
    void shouldRefuseInApachesWords(String changes, String expected) {
        // Given
        assertEquals("alice=NONE:", alter("+alice:1:4096"));
        // When
        String result = alter(changes);
        // Then
        assertEquals(expected, result);
        assertEquals("alice=1:4096", describe());
    }

    @Test
    void shouldChangeOtherUsersThanTheRefusedOnes() {
        // When
        String result = alter("+alice:1:5000;+bob:1:1;+carl:1:4096;+carl:2:16384");
        String replaced = alter("+alice:2:4096;-alice:1");

        // Then
        assertEquals("alice=NONE:; bob=UNACCEPTABLE_CREDENTIAL:Too few iterations; carl=NONE:", result);
        assertEquals("alice=NONE:", replaced);
        assertEquals("alice=2:4096; carl=1:4096,2:16384", describe((String[]) null));
    }

    @Test
    void shouldDescribeInApachesWords() {
        alter("+alice:1:4096");
        store.alter(ConfigEntity.user("quotas only"), present -> Map.of("producer_byte_rate", "5"));
        store.alter(ConfigEntity.user(null), present -> Map.of("producer_byte_rate", "5"));

        assertEquals("alice=1:4096", describe());
        assertEquals(
                "zed=RESOURCE_NOT_FOUND:Attempt to describe a user credential that does not exist: zed; alice=1:4096",
                describe("zed", "alice"));
        assertEquals(
                "=RESOURCE_NOT_FOUND:Username must not be empty; a=DUPLICATE_RESOURCE:Cannot describe SCRAM credentials"
                        + " for the same user twice in a single request: a",
                describe("", "", "a", "a"));
    }

    @Test
    void shouldNameADamagedCredentialWithoutItsContent() {
        store.alter(ConfigEntity.user("eve"), present -> Map.of("SCRAM-SHA-256", "salt=hidden-secret"));

        String described = describe();

        assertTrue(described.startsWith("eve=UNKNOWN_SERVER_ERROR:The stored SCRAM-SHA-256 credential"), described);
        assertFalse(described.contains("hidden-secret"), described);
    }

    @Test
    void shouldServeOnlyWhoMay() {
        FakeContext describing = new FakeContext(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0)
                .denied(AclOperation.DESCRIBE)
                .handledBy(describeHandler, new DescribeUserScramCredentialsRequestData());
        FakeContext altering = new FakeContext(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0)
                .denied(AclOperation.ALTER)
                .handledBy(alterHandler, alteration("+alice:1:4096"));
        FakeContext elsewhere = new FakeContext(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0)
                .handledBy(new AlterUserScramCredentialsHandler(store, () -> false), alteration("+alice:1:4096"));

        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, describing.failure());
        assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED, altering.failure());
        assertEquals(Errors.NOT_CONTROLLER, elsewhere.failure());
        assertEquals("", describe());
    }
}
