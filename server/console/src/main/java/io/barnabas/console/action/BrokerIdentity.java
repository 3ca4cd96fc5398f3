package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.OffsetForLeaderEpochRequestData;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.access.User;
import io.barnabas.server.BrokerView;
import io.barnabas.server.config.AuthorizerConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.SaslConfigs;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.request.BrokerCallers;
import io.barnabas.server.security.KafkaPrincipal;
import io.barnabas.server.security.sasl.BrokerLogins;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The names and addresses with which the brokers connect to each other. An action must not lock them out.
 *
 * @param principals the principals of this broker, and of the brokers that have sent it requests since its start
 * @param addresses the addresses of those requests, and those of the running brokers' hosts
 * @param scram the mechanism with which brokers log in; null unless it is SCRAM
 * @param scramUsers the names with which they do that
 * @param rules the settings of this broker's authorizer. Those of the others should be the same
 */
record BrokerIdentity(
        Set<KafkaPrincipal> principals,
        Set<InetAddress> addresses,
        ScramMechanism scram,
        Set<String> scramUsers,
        AuthorizerConfig rules) {
    private static final int PROBE_VERSION = 4;

    /** Blocks for some seconds at most, and for the lookup of host names. */
    static BrokerIdentity find(BrokerView broker, BrokerClient brokers, PooledAuthorizer authorizer) {
        // An empty request of a follower shows this broker its own principal. A request is observed after its response,
        // so it takes two.
        for (int i = 0; i < 2; i++) {
            var probe = new OffsetForLeaderEpochRequestData().setReplicaId(broker.brokerId());
            Checks.await("This broker", brokers.send(broker.brokerId(), probe, PROBE_VERSION, response -> true));
        }
        Set<KafkaPrincipal> principals = new HashSet<>();
        Set<InetAddress> addresses = new HashSet<>();
        for (BrokerCallers.Caller caller : broker.brokerCallers().get()) {
            var origin = new User.Origin(caller.listener(), caller.protocol(), authorizer);
            if (new User(caller.principal(), caller.address(), origin)
                    .maySee(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
                principals.add(caller.principal());
                addresses.add(caller.address());
            }
        }
        KafkaConfig config = broker.config();
        String listener = config.listeners().interBrokerListenerName();
        broker.broker().metadataCache().image().brokers().values().forEach(each -> each.endPoint(listener)
                .ifPresent(endPoint -> addresses.addAll(resolve(endPoint.host()))));
        return of(config, principals, addresses);
    }

    /** Adds what the settings tell. */
    static BrokerIdentity of(KafkaConfig config, Set<KafkaPrincipal> principals, Set<InetAddress> addresses) {
        List<String> withLogins = config.listeners().betweenBrokers().stream()
                .filter(listener ->
                        config.listeners().securityProtocol(listener).usesSasl())
                .toList();
        String mechanism = config.get(SaslConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
        ScramMechanism scram = ScramMechanism.forName(mechanism)
                .filter(any -> !withLogins.isEmpty())
                .orElse(null);
        Set<String> scramUsers = new HashSet<>();
        if (scram != null) {
            principals.forEach(principal -> scramUsers.add(principal.name()));
            // A principal builder can give the principal another name.
            withLogins.forEach(listener ->
                    new BrokerLogins(config, listener).user(mechanism).ifPresent(scramUsers::add));
        }
        return new BrokerIdentity(principals, addresses, scram, scramUsers, AuthorizerConfig.of(config));
    }

    /** The addresses of a host; none if it is unknown. */
    static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    boolean isSuperUser(String principal) {
        return rules.superUsers().contains(principal);
    }
}
