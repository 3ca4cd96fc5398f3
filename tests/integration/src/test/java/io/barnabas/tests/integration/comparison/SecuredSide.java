package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import io.barnabas.common.Uuid;
import io.barnabas.server.handler.PermissionMatrix;
import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.WireClient;
import io.barnabas.tests.integration.plugins.PluginJars;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;

/** A broker with logins and ACLs, and a connection for each of its users. The password of each user is its name. */
final class SecuredSide implements AutoCloseable {
    private static final String ADMIN = "admin";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final BrokerOfProduct broker;
    private final Admin admin;
    private final Map<String, WireClient> connections = new HashMap<>();

    private SecuredSide(BrokerOfProduct broker) {
        this.broker = broker;
        this.admin = Admin.create(Map.of(
                "bootstrap.servers",
                broker.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                jaas("")));
    }

    /** @param authorizer Apache's class, or one of our example plugins */
    static SecuredSide started(Product product, Path work, String authorizer) {
        Path place = work.resolve(product.name().toLowerCase(Locale.ROOT));
        if (!place.toFile().mkdir()) {
            throw new IllegalStateException(place + " cannot be made");
        }
        StringBuilder users = new StringBuilder("user_admin=\"admin\"");
        PermissionMatrix.CLIENTS.forEach(client -> users.append(" user_")
                .append(client)
                .append("=\"")
                .append(client)
                .append('"'));
        return new SecuredSide(BrokerOfProduct.start(
                product,
                place,
                authorizer.startsWith("kafka.") ? Map.of() : PluginJars.examples(place),
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1",
                "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT",
                "inter.broker.listener.name=PLAINTEXT",
                "sasl.enabled.mechanisms=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "listener.name.plaintext.plain.sasl.jaas.config=" + jaas(users.toString()),
                "authorizer.class.name=" + authorizer,
                "super.users=User:" + ADMIN,
                "delegation.token.secret.key=key"));
    }

    private static String jaas(String users) {
        return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\"admin\" "
                + users + ";";
    }

    /** Creates a topic and returns its id. */
    Uuid create(String topic) {
        var created = admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)));
        org.apache.kafka.common.Uuid id = get(created.topicId(topic));
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Returns when groups, transactions and idempotent producers are served. */
    void prepareCoordinators() {
        Await.until("the coordinators have loaded", LIMIT, () -> {
            WireClient connection = connection(ADMIN);
            connection.sendRequest(new FindCoordinatorRequestData().setKey("g"), 1);
            connection.sendRequest(new FindCoordinatorRequestData().setKey("x").setKeyType((byte) 1), 1);
            var groups = (DescribeGroupsResponseData)
                    connection.sendRequest(new DescribeGroupsRequestData().setGroups(List.of("g")), 1);
            var transactions = (DescribeTransactionsResponseData)
                    connection.sendRequest(new DescribeTransactionsRequestData().setTransactionalIds(List.of("x")), 0);
            var producer = (InitProducerIdResponseData)
                    connection.sendRequest(new InitProducerIdRequestData().setTransactionalId(null), 1);
            return producer.errorCode() == 0
                    && groups.groups().get(0).errorCode() == 0
                    && transactions.transactionStates().get(0).errorCode() == Errors.TRANSACTIONAL_ID_NOT_FOUND.code();
        });
    }

    void allow(Collection<AclBinding> acls) {
        get(admin.createAcls(acls).all());
    }

    /** Waits until the broker knows all ACLs. */
    void awaitPermissions() {
        int expected = PermissionMatrix.CLIENTS.stream()
                .mapToInt(client -> PermissionMatrix.acls(client).size())
                .sum();
        Await.until(
                "the broker knows all ACLs",
                LIMIT,
                () -> get(admin.describeAcls(AclBindingFilter.ANY).values()).size() == expected);
    }

    /** Sends a request in the name of a user, and returns the response without its header. */
    ByteBuffer send(String user, short api, short version, ByteBuffer request) {
        ApiMessage message = ApiKeys.forId(api).messageType.newRequest();
        message.read(new ByteBufferAccessor(request), version);
        if (ApiKeys.forId(api).clusterAction && connections.containsKey(user)) {
            // Barnabas drops a controller's request if a newer connection has sent one with the same epoch.
            connections.remove(user).close();
        }
        try {
            return MessageUtil.toByteBuffer(connection(user).sendRequest(message, version), version);
        } catch (UncheckedIOException e) {
            connections.remove(user).close();
            throw new AssertionError(user + " gets no answer to " + message, e);
        }
    }

    private WireClient connection(String user) {
        return connections.computeIfAbsent(user, missing -> {
            WireClient client = new WireClient(broker.port(), user);
            client.sendRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1);
            byte[] login = ("\0" + user + "\0" + user).getBytes(StandardCharsets.UTF_8);
            var response = (SaslAuthenticateResponseData)
                    client.sendRequest(new SaslAuthenticateRequestData().setAuthBytes(login), 2);
            if (response.errorCode() != 0) {
                throw new AssertionError("The login of " + user + " failed: " + response.errorMessage());
            }
            return client;
        });
    }

    private static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        connections.values().forEach(WireClient::close);
        admin.close();
        broker.close();
    }
}
