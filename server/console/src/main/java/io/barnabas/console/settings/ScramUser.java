package io.barnabas.console.settings;

import io.barnabas.common.message.DescribeUserScramCredentialsRequestData;
import io.barnabas.common.message.DescribeUserScramCredentialsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.server.link.BrokerClient;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A user with SCRAM credentials.
 *
 * @param iterations the iterations of each of the user's credentials; empty if one of them is damaged
 */
public record ScramUser(String name, Map<ScramMechanism, Integer> iterations) {
    /**
     * Asks a broker for users. Returns null if that fails.
     *
     * @param name null for all users
     */
    public static List<ScramUser> read(BrokerClient brokers, int brokerId, String name) {
        var request = new DescribeUserScramCredentialsRequestData()
                .setUsers(
                        name == null
                                ? null
                                : List.of(new DescribeUserScramCredentialsRequestData.UserName().setName(name)));
        var response = BrokerClient.await(
                brokers.send(brokerId, request, 0, (DescribeUserScramCredentialsResponseData read) -> read));
        if (response == null || response.errorCode() != Errors.NONE.code()) {
            return null;
        }
        List<ScramUser> users = new ArrayList<>();
        for (var result : response.results()) {
            Map<ScramMechanism, Integer> iterations = new EnumMap<>(ScramMechanism.class);
            result.credentialInfos().forEach(info -> ScramMechanism.forType(info.mechanism())
                    .ifPresent(mechanism -> iterations.put(mechanism, info.iterations())));
            if (result.errorCode() != Errors.RESOURCE_NOT_FOUND.code()) {
                users.add(new ScramUser(result.user(), iterations));
            }
        }
        return users;
    }
}
