package io.barnabas.tools.console;

import io.barnabas.cli.Spelling;
import io.barnabas.clients.BootstrapServers;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.DirectConnection;
import io.barnabas.common.Node;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataRequestData.MetadataRequestTopic;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.ClientSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Notices a topic that does not exist while one with a similar name does. It uses a connection of its own: a producer or consumer
 * would create the topic by asking, and an admin client would log each failure a second time.
 */
final class MisspeltTopic {
    private static final int SOCKET_TIMEOUT_MS = 1000;
    private static final int MAX_WAIT_MS = 2000;

    private MisspeltTopic() {}

    /**
     * Passes on one line of advice if the topic looks misspelt, or lacks the partition. Never fails, and blocks for two seconds at most. Call it before the
     * client uses the topic.
     *
     * @param partition null for all
     * @param settings the client's settings
     */
    static void report(String topic, Integer partition, Map<String, String> settings, Consumer<String> advice) {
        Thread check = new Thread(
                () -> {
                    String hint = hint(topic, partition, settings);
                    if (hint != null) {
                        advice.accept(hint);
                    }
                },
                "misspelt-topic");
        check.setDaemon(true);
        check.start();
        try {
            check.join(MAX_WAIT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns null if the topic and the partition exist, no topic is similar, or no server answers. */
    private static String hint(String topic, Integer partition, Map<String, String> settings) {
        for (String server : BootstrapServers.split(settings.get(ClientConfigs.BOOTSTRAP_SERVERS))) {
            try {
                return hint(topic, partition, BootstrapServers.parse(server, -1), settings);
            } catch (IOException | RuntimeException e) {
                // The command's own client reports what is wrong with this server.
            }
        }
        return null;
    }

    private static String hint(String topic, Integer partition, Node node, Map<String, String> settings)
            throws IOException {
        InetSocketAddress address = new InetSocketAddress(node.host(), node.port());
        try (DirectConnection connection =
                DirectConnection.open(address, SOCKET_TIMEOUT_MS, settings.get(ClientConfigs.CLIENT_ID))) {
            ClientSecurity security = ClientConfigs.security(settings);
            connection.protect(security, node.host());
            connection.negotiate();
            if (security.login() != null) {
                try {
                    connection.logIn(security.login(), node.host());
                } finally {
                    security.login().stopRenewal();
                }
            }
            MetadataResponseTopic wanted = describe(connection, List.of(new MetadataRequestTopic().setName(topic)))
                    .get(0);
            int count = wanted.partitions().size();
            if (partition != null && count > 0 && partition >= count) {
                return "there is no partition " + partition + " yet: the topic '" + topic + "' has the partitions 0 to "
                        + (count - 1) + ".";
            }
            if (wanted.errorCode() != Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                return null;
            }
            List<String> all = describe(connection, null).stream()
                    .map(MetadataResponseTopic::name)
                    .toList();
            String meant = Spelling.nearest(topic, all);
            return meant == null
                    ? null
                    : "there is no topic '" + topic + "', so it is created if automatic creation is on. Did you mean '"
                            + meant + "'?";
        }
    }

    /** @param topics null for all that the client may see */
    private static List<MetadataResponseTopic> describe(DirectConnection connection, List<MetadataRequestTopic> topics)
            throws IOException {
        MetadataRequestData request =
                new MetadataRequestData().setTopics(topics).setAllowAutoTopicCreation(false);
        return connection
                .sendRequest(ApiKeys.METADATA, request, new MetadataResponseData())
                .topics();
    }
}
