package io.barnabas.feature.share.deadletter;

import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.KafkaPrincipal;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;

/**
 * The client that has set a group's dead-letter topic. The broker copies only records that this client may read.
 *
 * <p>It is stored under {@link DeadLetterConfigs#GRANT} as five fields with a space between them, for example {@code SASL_SSL CLIENTS
 * 10.0.0.7 jobs,orders User:alice}. The principal is the last field, because its name can contain spaces.
 *
 * @param topics the group's topics that the client was found to be allowed to read. They are not checked again, so a group keeps working
 *     when the client's user is removed, and with an authorizer that needs more than a stored principal, such as a token
 */
record DeadLetterGrant(
        SecurityProtocol securityProtocol,
        String listenerName,
        InetAddress clientAddress,
        List<String> topics,
        KafkaPrincipal principal)
        implements AuthorizableRequest {
    private static final int FIELDS = 5;

    /** Bounds the size of a znode. Further topics are checked like those that the group subscribes to later. */
    private static final int MAX_TOPICS = 100;

    static DeadLetterGrant of(AuthorizableRequest client, List<String> topics) {
        return new DeadLetterGrant(
                client.securityProtocol(),
                client.listenerName(),
                client.clientAddress(),
                topics.stream().sorted().limit(MAX_TOPICS).toList(),
                client.principal());
    }

    static DeadLetterGrant decode(String text) {
        String[] fields = text.split(" ", FIELDS);
        return new DeadLetterGrant(
                SecurityProtocol.valueOf(fields[0]),
                fields[1],
                NetUtil.createInetAddressFromIpAddressString(fields[2]),
                List.of(fields[3].split(",")),
                KafkaPrincipal.parse(fields[4]));
    }

    String encode() {
        return String.join(
                " ",
                securityProtocol.name(),
                listenerName,
                NetUtil.toAddressString(clientAddress),
                String.join(",", topics),
                principal.toString());
    }

    @Override
    public ApiKeys apiKey() {
        return ApiKeys.INCREMENTAL_ALTER_CONFIGS;
    }
}
