package io.barnabas.server.handler.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.AlterClientQuotasRequestData;
import io.barnabas.common.message.AlterClientQuotasRequestData.EntityData;
import io.barnabas.common.message.AlterClientQuotasRequestData.EntryData;
import io.barnabas.common.message.AlterClientQuotasRequestData.OpData;
import io.barnabas.common.message.AlterClientQuotasResponseData;
import io.barnabas.common.message.DescribeClientQuotasRequestData;
import io.barnabas.common.message.DescribeClientQuotasRequestData.ComponentData;
import io.barnabas.common.message.DescribeClientQuotasResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.handler.FakeCluster;
import io.barnabas.server.handler.FakeContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected answers were recorded from Apache Kafka 3.9.2 in ZooKeeper mode, unless a test says otherwise. */
class ClientQuotaHandlersTest {
    private final FakeCluster store = new FakeCluster(Runnable::run);
    private final AlterClientQuotasHandler alter = new AlterClientQuotasHandler(store, Runnable::run);
    private final DescribeClientQuotasHandler describe = new DescribeClientQuotasHandler(store);

    /** @param entity {@code type=name} separated by spaces; the name {@code <default>} is null */
    private static EntryData entry(String entity, String key, double value) {
        EntryData entry = new EntryData();
        for (String part : entity == null ? new String[0] : entity.split(" ")) {
            String[] typeAndName = part.split("=", 2);
            entry.entity()
                    .add(new EntityData()
                            .setEntityType(typeAndName[0])
                            .setEntityName(typeAndName[1].equals(ConfigEntity.DEFAULT) ? null : typeAndName[1]));
        }
        entry.ops().add(new OpData().setKey(key).setValue(value));
        return entry;
    }

    private AlterClientQuotasResponseData.EntryData alter(EntryData entry, boolean validateOnly) {
        AlterClientQuotasResponseData response = new FakeContext(ApiKeys.ALTER_CLIENT_QUOTAS, 1)
                .handledBy(
                        alter,
                        new AlterClientQuotasRequestData()
                                .setEntries(List.of(entry))
                                .setValidateOnly(validateOnly))
                .response();
        return response.entries().get(0);
    }

    private void set(String entity, String key, double value) {
        assertEquals(Errors.NONE.code(), alter(entry(entity, key, value), false).errorCode(), entity);
    }

    private Map<String, String> stored(ConfigEntity entity) {
        return new TreeMap<>(store.read(entity).join());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            nullValues = "-",
            value = {
                "-                   | producer_byte_rate       | 1   | Invalid empty client quota entity",
                "user=               | producer_byte_rate       | 1   | Empty user not supported",
                "client-id=          | producer_byte_rate       | 1   | Empty client-id not supported",
                "ip=                 | connection_creation_rate | 1   | Empty ip not supported",
                "=a                  | producer_byte_rate       | 1   | Unhandled client quota entity type: ",
                "topic=a             | producer_byte_rate       | 1   | Unhandled client quota entity type: topic",
                "user=a ip=127.0.0.1 | producer_byte_rate       | 1   | Invalid quota entity combination, IP entity should not"
                        + " be used with user/client ID entity.",
                "ip=nohost.invalid   | connection_creation_rate | 1   | nohost.invalid is not a valid IP or resolvable host.",
                "ip=127.0.0.1        | producer_byte_rate       | 1   | Invalid configuration key producer_byte_rate",
                "user=a              | connection_creation_rate | 1   | Invalid configuration key connection_creation_rate",
                "user=a              | nosuch                   | 1   | Invalid configuration key nosuch",
                "user=a              | producer_byte_rate       | -1  | Configuration producer_byte_rate must be a LONG value",
                "user=a              | consumer_byte_rate       | 0.5 | Configuration consumer_byte_rate must be a LONG value",
                "ip=127.0.0.1        | connection_creation_rate | 3e9 | Configuration connection_creation_rate must be a INT"
                        + " value",
            })
    void shouldRefuseWithApachesMessage(String entity, String key, double value, String message) {
        for (boolean validateOnly : new boolean[] {true, false}) {
            AlterClientQuotasResponseData.EntryData result = alter(entry(entity, key, value), validateOnly);

            assertEquals(Errors.INVALID_REQUEST.code(), result.errorCode());
            assertEquals(message.strip(), result.errorMessage().strip());
        }
    }

    @Test
    void shouldStoreQuotasAsApacheDoes() {
        set("user=alice", "producer_byte_rate", 1.000_000_1);
        set("user=alice", "request_percentage", 50);
        set("user=weird:n/a", "producer_byte_rate", 0);
        set("user=<default> client-id=app", "controller_mutation_rate", 5);
        set("ip=127.0.0.1", "connection_creation_rate", 100);

        assertEquals(
                Map.of("producer_byte_rate", "1", "request_percentage", "50.0"), stored(ConfigEntity.user("alice")));
        assertEquals(Map.of("producer_byte_rate", "0"), stored(new ConfigEntity("users/weird%3An%2Fa")));
        assertEquals(
                Map.of("controller_mutation_rate", "5.0"), stored(new ConfigEntity("users/<default>/clients/app")));
        assertEquals(Map.of("connection_creation_rate", "100"), stored(new ConfigEntity("ips/127.0.0.1")));
    }

    @Test
    void shouldRemoveQuotasButNoOtherSettingsOfTheUser() {
        // Given
        store.alter(
                ConfigEntity.user("alice"),
                before -> Map.of("producer_byte_rate", "1", "consumer_byte_rate", "2", "SCRAM-SHA-256", "salt=..."));
        EntryData removal = entry("user=alice", "producer_byte_rate", 0);
        removal.ops().get(0).setRemove(true);
        removal.ops().add(new OpData().setKey("SCRAM-SHA-256").setRemove(true));
        removal.ops().add(new OpData().setKey("nosuch").setRemove(true));

        // When / Then
        assertEquals(Errors.NONE.code(), alter(removal, true).errorCode());
        assertEquals(3, stored(ConfigEntity.user("alice")).size());
        AlterClientQuotasResponseData.EntryData result = alter(removal, false);
        assertEquals(Errors.NONE.code(), result.errorCode());
        assertNull(result.errorMessage());
        // Apache removes the credentials, too. They need another permission.
        assertEquals(
                Map.of("consumer_byte_rate", "2", "SCRAM-SHA-256", "salt=..."), stored(ConfigEntity.user("alice")));
    }

    @Test
    void shouldRefuseWhatApacheCannotStoreOrWouldMisunderstand() {
        assertEquals(
                Errors.INVALID_REQUEST.code(),
                alter(entry("user=a", "request_percentage", Double.NaN), false).errorCode());
        assertEquals(
                Errors.INVALID_REQUEST.code(),
                alter(entry("client-id=..", "producer_byte_rate", 1), false).errorCode());
    }

    /** Conditions are {@code type=name}; {@code *} stands for any name and {@code <default>} for the default. */
    private String described(String conditions, boolean strict) {
        DescribeClientQuotasRequestData request = new DescribeClientQuotasRequestData().setStrict(strict);
        for (String condition : conditions == null ? new String[0] : conditions.split(" ")) {
            String[] typeAndName = condition.split("=", 2);
            int match = typeAndName[1].equals("*") ? 2 : typeAndName[1].equals(ConfigEntity.DEFAULT) ? 1 : 0;
            request.components()
                    .add(new ComponentData()
                            .setEntityType(typeAndName[0])
                            .setMatchType((byte) match)
                            .setMatch(match == 0 ? typeAndName[1] : null));
        }
        FakeContext context = new FakeContext(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 1).handledBy(describe, request);
        if (context.failure != null) {
            return context.failure() + " " + context.failure.getMessage();
        }
        DescribeClientQuotasResponseData response = context.response();
        return response.entries().stream()
                .map(entry -> Integer.toString((int) entry.values().get(0).value()))
                .collect(Collectors.toCollection(TreeSet::new))
                .toString();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            nullValues = "-",
            value = {
                "-                        | [1, 2, 3, 4, 5, 6, 7, 8, 9] | []",
                "user=*                   | [1, 2, 3, 4, 5, 6]          | [3, 6]",
                "user=alice               | [1, 2, 3]                   | [3]",
                "user=<default>           | [4, 5, 6]                   | [6]",
                "client-id=*              | [1, 2, 4, 5, 7, 8]          | [7, 8]",
                "client-id=app            | [1, 4, 7]                   | [7]",
                "client-id=<default>      | [2, 5, 8]                   | [8]",
                "user=* client-id=*       | [1, 2, 4, 5]                | [1, 2, 4, 5]",
                "user=alice client-id=app | [1]                         | [1]",
                "user=* client-id=<default> | [2, 5]                    | [2, 5]",
                "ip=*                     | [9]                         | [9]",
                "ip=10.0.0.1              | []                          | []",
                "user=nosuch              | []                          | []",
                "user=                    | []                          | []",
            })
    void shouldDescribeWhatMatches(String conditions, String expected, String expectedStrict) {
        // Given
        set("user=alice client-id=app", "request_percentage", 1);
        set("user=alice client-id=<default>", "request_percentage", 2);
        set("user=alice", "request_percentage", 3);
        set("user=<default> client-id=app", "request_percentage", 4);
        set("user=<default> client-id=<default>", "request_percentage", 5);
        set("user=<default>", "request_percentage", 6);
        set("client-id=app", "request_percentage", 7);
        set("client-id=<default>", "request_percentage", 8);
        set("ip=127.0.0.1", "connection_creation_rate", 9);
        store.alter(ConfigEntity.user("bob"), before -> Map.of("SCRAM-SHA-256", "salt=..."));

        // When / Then
        assertEquals(expected, described(conditions, false));
        assertEquals(expectedStrict, described(conditions, true));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "user=* user=a           | INVALID_REQUEST Duplicate user filter component entity type",
                "client-id=* client-id=a | INVALID_REQUEST Duplicate client filter component entity type",
                "ip=* ip=<default>       | INVALID_REQUEST Duplicate ip filter component entity type",
                "=*                      | INVALID_REQUEST Unexpected empty filter component entity type",
                "topic=*                 | UNSUPPORTED_VERSION Custom entity type 'topic' not supported",
                "user=* ip=*             | INVALID_REQUEST Invalid entity filter component combination. Ask for the quotas"
                        + " of IP addresses and those of users or clients in separate requests.",
            })
    void shouldRefuseFiltersWithApachesMessage(String conditions, String failure) {
        assertEquals(failure, described(conditions, false));
    }

    @Test
    void shouldNeedPermissionForTheCluster() {
        assertEquals(
                Errors.CLUSTER_AUTHORIZATION_FAILED,
                new FakeContext(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 0)
                        .denied(AclOperation.DESCRIBE_CONFIGS)
                        .handledBy(describe, new DescribeClientQuotasRequestData())
                        .failure());
        assertEquals(
                Errors.CLUSTER_AUTHORIZATION_FAILED,
                new FakeContext(ApiKeys.ALTER_CLIENT_QUOTAS, 0)
                        .denied(AclOperation.ALTER_CONFIGS)
                        .handledBy(alter, new AlterClientQuotasRequestData())
                        .failure());
    }
}
