package io.barnabas.server.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Await;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData;
import io.barnabas.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.common.message.DescribeShareGroupOffsetsResponseData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.common.message.ShareGroupHeartbeatRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.feature.share.rules.delivery.PendingDeadLetter;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.server.config.ConfigOp;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Dead letters show nobody records that the client who has set them up may not read. The group g consumes the topic t. */
class DeadLetterPermissionsTest extends ShareDeliveryFixture {
    private static final byte GROUP = 32;

    @BeforeEach
    void createTopics() {
        broker.linksInUse = (id, endPoint, clientId) -> new LinkToHandlers(clientId);
        broker.cluster.create("dlq.t", 1);
        broker.cluster
                .alter(ConfigEntity.topic("dlq.t"), stored -> Map.of(DeadLetterConfigs.GROUP_ENABLE, "true"))
                .join();
    }

    @Test
    void shouldNeedWriteOnTheTargetAndReadOnTheTopicsOfTheGroup() {
        subscribe();

        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, setTopic(user("eve").denied(AclOperation.WRITE)));
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, setTopic(user("eve").deniedOn("t")));
        assertEquals(Map.of(), stored());

        // Only the request allows Alice to read, so her permission is gone when the letter is written.
        assertEquals(Errors.NONE, setTopic(user("alice").deniedOn("other")));
        assertEquals(
                Errors.TOPIC_AUTHORIZATION_FAILED,
                alter(user("eve").deniedOn("t"), DeadLetterConfigs.COPY_RECORD, "true"));
        assertEquals(1, writeLetter());
    }

    @Test
    void shouldHoldTheLettersOfALaterTopicUntilSomebodyWhoMayReadItSetsTheTarget() {
        // Given a group without topics, and a client that tries to delete its grant
        assertEquals(Errors.NONE, setTopic(user("eve").deniedOn("t")));
        assertEquals(Errors.NONE, alter(user("eve").deniedOn("t"), DeadLetterConfigs.GRANT, null));
        assertEquals(Errors.INVALID_CONFIG, alter(user("eve").deniedOn("t"), DeadLetterConfigs.GRANT, "forged"));

        // When, then
        String warning =
                assertThrows(CompletionException.class, this::writeLetter).getMessage();
        assertTrue(warning.contains("User:eve has set the dead-letter topic, but may not read 't'"), warning);

        assertEquals(Errors.NONE, setTopic(user("CN=Bob B").deniedOn("other")));
        assertEquals(1, writeLetter());

        assertEquals(Errors.NONE, alter(user("eve").deniedOn("t"), DeadLetterConfigs.TOPIC_NAME, null));
        assertEquals(Map.of(), stored());
    }

    private void subscribe() {
        broker.cluster.create("__consumer_offsets", 1);
        var join = new ShareGroupHeartbeatRequestData()
                .setGroupId("g")
                .setMemberId("m")
                .setSubscribedTopicNames(List.of("t"));
        var describe = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId("g")
                        .setTopics(null)));
        Await.until("the group has the topic", () -> {
            new FakeContext(ApiKeys.SHARE_GROUP_HEARTBEAT, 1)
                    .handledBy(broker.handlers.forId(join.apiKey()), join)
                    .awaited();
            DescribeShareGroupOffsetsResponseData offsets = new FakeContext(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 1)
                    .handledBy(broker.handlers.forId(describe.apiKey()), describe)
                    .awaited()
                    .response();
            return !offsets.groups().get(0).topics().isEmpty();
        });
    }

    private static FakeContext user(String name) {
        return new FakeContext(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1)
                .from(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name), SecurityProtocol.SASL_SSL);
    }

    private Errors setTopic(FakeContext client) {
        return alter(client, DeadLetterConfigs.TOPIC_NAME, "dlq.t");
    }

    /** Sets a key of the group, or deletes it if the value is null. */
    private Errors alter(FakeContext client, String key, String value) {
        ConfigOp.Type type = value == null ? ConfigOp.Type.DELETE : ConfigOp.Type.SET;
        var change =
                new AlterableConfig().setName(key).setConfigOperation(type.id()).setValue(value);
        var request = new IncrementalAlterConfigsRequestData()
                .setResources(List.of(new AlterConfigsResource()
                        .setResourceType(GROUP)
                        .setResourceName("g")
                        .setConfigs(List.of(change))));
        IncrementalAlterConfigsResponseData response = client.handledBy(
                        broker.handlers.forId(request.apiKey()), request)
                .awaited()
                .response();
        return Errors.forCode(response.responses().get(0).errorCode());
    }

    private Map<String, String> stored() {
        return broker.cluster.read(ConfigEntity.group("g")).join();
    }

    private int writeLetter() {
        produce(1);
        Await.until(
                "the broker has the settings",
                () -> broker.groupConfigs.stored("g").equals(stored()));
        return deadLetterWriter
                .write("g", broker.replicaManager.partition("t", 0), List.of(new PendingDeadLetter(0, 1, true)))
                .join();
    }
}
