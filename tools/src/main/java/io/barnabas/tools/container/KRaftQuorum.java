package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The controllers of a KRaft cluster. Each of them becomes a ZooKeeper server, in the same container and on the same port. So
 * containers that would have formed one KRaft cluster form one cluster with ZooKeeper.
 */
final class KRaftQuorum {
    private static final int FIRST_PEER_PORT = 2888;
    private static final int FIRST_ELECTION_PORT = 3888;

    /** @param id empty if only addresses are known */
    private record Voter(String id, String host, int port) {
        static Voter parse(String text) {
            int at = text.indexOf('@');
            int colon = text.lastIndexOf(':');
            try {
                return new Voter(
                        text.substring(0, Math.max(at, 0)),
                        text.substring(at + 1, colon),
                        Integer.parseInt(text.substring(colon + 1)));
            } catch (NumberFormatException | StringIndexOutOfBoundsException e) {
                throw new TerseException("'" + text + "' is no controller. Controllers are written as id@host:port.");
            }
        }
    }

    private final List<Voter> voters;
    private final int own;
    private final String address;

    /**
     * @param isController whether this node is one of them
     * @param node the id of this node
     * @param hostName identifies this node if the controllers have no ids
     * @param address where this node's controller listens; empty for all addresses
     */
    KRaftQuorum(String controllers, boolean isController, String node, String hostName, String address) {
        this.address = address;
        // All containers must number the servers alike.
        voters = Arrays.stream(controllers.split(","))
                .map(String::strip)
                .map(Voter::parse)
                .sorted(Comparator.comparingInt((Voter voter) -> voter.id().length())
                        .thenComparing(Voter::id)
                        .thenComparing(Voter::host))
                .toList();
        own = isController ? find(node, hostName) : 0;
    }

    private int find(String node, String hostName) {
        if (voters.size() == 1) {
            return 1;
        }
        for (int i = 0; i < voters.size(); i++) {
            Voter voter = voters.get(i);
            if (voter.id().isEmpty()
                    ? voter.host().equals(hostName)
                    : voter.id().equals(node)) {
                return i + 1;
            }
        }
        throw new TerseException(
                "Node " + node + " with the host name " + hostName + " is a controller, but the list of "
                        + "controllers does not have it. Correct KAFKA_NODE_ID or KAFKA_CONTROLLER_QUORUM_VOTERS.");
    }

    /** The number of this container's ZooKeeper server, from 1 up; 0 if this node is no controller. */
    int own() {
        return own;
    }

    String ownAddress() {
        return address;
    }

    int ownPort() {
        return voters.get(own - 1).port();
    }

    /** The ZooKeeper connect string for the brokers. */
    String connect() {
        String host = address.contains(":") ? "[" + address + "]" : address;
        return voters.size() == 1 && own > 0
                ? (host.isEmpty() ? "localhost" : host) + ":" + ownPort()
                : voters.stream()
                        .map(voter -> voter.host() + ":" + voter.port())
                        .collect(Collectors.joining(","));
    }

    /** The members of the ZooKeeper ensemble by their numbers. */
    Map<Integer, String> servers() {
        Map<Integer, String> servers = new TreeMap<>();
        List<String> hosts = new ArrayList<>();
        for (Voter voter : voters) {
            // Several controllers on one host need different ports.
            long neighbours = hosts.stream().filter(voter.host()::equals).count();
            hosts.add(voter.host());
            servers.put(
                    hosts.size(),
                    voter.host() + ":" + (FIRST_PEER_PORT + neighbours) + ":" + (FIRST_ELECTION_PORT + neighbours));
        }
        return servers;
    }
}
