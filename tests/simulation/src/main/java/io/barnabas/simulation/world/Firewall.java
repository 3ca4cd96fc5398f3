package io.barnabas.simulation.world;

import java.util.HashSet;
import java.util.Set;

/** Rules that drop packets silently. They stay when other faults of the same route are mended. */
public final class Firewall {
    private final Set<Route> packets = new HashSet<>();
    private final Set<Route> connections = new HashSet<>();
    private final Runnable onChange;

    private record Route(int from, int to) {}

    Firewall(Runnable onChange) {
        this.onChange = onChange;
    }

    /** The packets in the other direction still arrive. */
    public void dropPackets(int from, int to) {
        packets.add(new Route(from, to));
        onChange.run();
    }

    /** Stops the client's old and new connections. Those that the server opens to the client still work. */
    public void closePort(int client, int server) {
        connections.add(new Route(client, server));
        onChange.run();
    }

    public void separate(int one, int other) {
        dropPackets(one, other);
        dropPackets(other, one);
    }

    public void clear() {
        packets.clear();
        connections.clear();
        onChange.run();
    }

    boolean dropsPackets(int from, int to) {
        return !packets.isEmpty() && packets.contains(new Route(from, to));
    }

    boolean isPortClosed(int client, int server) {
        return !connections.isEmpty() && connections.contains(new Route(client, server));
    }
}
