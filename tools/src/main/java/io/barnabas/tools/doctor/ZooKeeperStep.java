package io.barnabas.tools.doctor;

import io.barnabas.coordination.CoordinationException;
import io.barnabas.coordination.zookeeper.ClusterZnodes;
import io.barnabas.coordination.zookeeper.ZooKeeperConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks whether ZooKeeper answers, its ensemble has a leader, and its znodes are protected alike. */
final class ZooKeeperStep implements Step {
    private static final String MODE = "Mode: ";
    private static final String VERSION = "Zookeeper version: ";
    private static final int PATHS_SHOWN = 3;

    private final List<Server> servers;
    private final String connect;

    /** @param connect the same servers, with the chroot */
    ZooKeeperStep(List<Server> servers, String connect) {
        this.servers = List.copyOf(servers);
        this.connect = connect;
    }

    @Override
    public String name() {
        return "zookeeper";
    }

    @Override
    public boolean runsAfterFailure() {
        return true;
    }

    @Override
    public boolean isPrerequisite() {
        return false;
    }

    @Override
    public Finding examine(Examination examination) {
        List<String> seen = new ArrayList<>();
        List<String> advice = new ArrayList<>();
        for (Server server : servers) {
            probe(server, examination.timeoutMs(), seen, advice);
        }
        String text = String.join("; ", seen);
        if (advice.isEmpty()) {
            int timeoutMs = examination.timeoutMs();
            return protection(new ZooKeeperConfig(connect, timeoutMs, timeoutMs, false, Map.of()), text);
        }
        boolean majority = 2 * advice.size() < servers.size();
        return majority
                ? Finding.warn(text, advice.toArray(String[]::new))
                : Finding.fail(text, advice.toArray(String[]::new));
    }

    /**
     * Warns about open znodes among protected ones.
     *
     * @param text the result of the other checks of ZooKeeper, which have passed
     */
    static Finding protection(ZooKeeperConfig config, String text) {
        List<String> open;
        try (ClusterZnodes znodes = new ClusterZnodes(config)) {
            open = znodes.gapsInProtection();
        } catch (CoordinationException e) {
            return new Finding(
                    Finding.Verdict.OK, text, List.of("The ACLs of the znodes were not checked: " + e.getMessage()));
        }
        if (open.isEmpty()) {
            return Finding.ok(text);
        }
        int shown = Math.min(open.size(), PATHS_SHOWN);
        return Finding.warn(
                text,
                "Some znodes are protected, but every client of ZooKeeper can change "
                        + String.join(", ", open.subList(0, shown))
                        + (open.size() > shown ? " and " + (open.size() - shown) + " more." : "."),
                "Once all brokers have zookeeper.set.acl=true, run zookeeper-security-migration.sh"
                        + " --zookeeper.acl=secure with their login. Then check the ACLs and users for changes.");
    }

    private static void probe(Server server, int timeoutMs, List<String> seen, List<String> advice) {
        InetSocketAddress address;
        try (Socket socket = new Socket()) {
            address = server.at(server.resolve());
            socket.connect(address, timeoutMs);
        } catch (UnknownHostException e) {
            seen.add("the name '" + server.host() + "' cannot be resolved");
            advice.addAll(NameStep.adviceOn(server.host()));
            return;
        } catch (IOException e) {
            seen.add(server + " " + TcpStep.cause(e, timeoutMs));
            advice.add("Is ZooKeeper running (ps axww | grep QuorumPeerMain)? On which port (clientPort in"
                    + " zookeeper.properties, 2181 unless changed)?");
            return;
        }
        judge(server, FourLetterWord.sendRequest(address, "srvr", timeoutMs), seen, advice);
    }

    static void judge(Server server, String answer, List<String> seen, List<String> advice) {
        if (answer == null) {
            seen.add(server + " takes connections but does not answer 'srvr' as ZooKeeper does");
            advice.add("Check that this is ZooKeeper's port (usually 2181), not a broker's (usually 9092).");
        } else if (answer.contains(MODE)) {
            seen.add(server + " is ZooKeeper " + upTo(after(answer, VERSION), '-') + ", " + after(answer, MODE));
        } else if (answer.contains("not executed because it is not in the whitelist")) {
            seen.add(server + " is ZooKeeper, but its 'srvr' command is disabled (4lw.commands.whitelist)");
        } else if (answer.contains("not currently serving requests")) {
            seen.add(server + " is ZooKeeper, but it is not serving requests");
            advice.add("Its ensemble has no majority: start the other ZooKeeper servers, and check server.N in"
                    + " zookeeper.properties and the myid files. A server without data waits for all the others.");
        } else {
            seen.add(server + " answers, but not as ZooKeeper does");
            advice.add("Another service has this port; ZooKeeper's is clientPort in zookeeper.properties.");
        }
    }

    private static String after(String answer, String label) {
        int start = answer.indexOf(label);
        return start < 0
                ? ""
                : upTo(answer.substring(start + label.length()), '\n').trim();
    }

    private static String upTo(String text, char end) {
        int index = text.indexOf(end);
        return index < 0 ? text : text.substring(0, index);
    }
}
