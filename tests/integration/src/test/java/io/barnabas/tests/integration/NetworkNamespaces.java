package io.barnabas.tests.integration;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Network namespaces that are joined by a bridge on this machine. The routes between them can be cut, which drops packets
 * silently. Requires the permission to create network namespaces.
 */
public final class NetworkNamespaces implements AutoCloseable {
    /** The routing table whose gateway does not exist. */
    private static final String NOWHERE = "7";

    /** Counts from a random start, so that two networks of one test never get the same addresses. */
    private static final AtomicInteger NUMBERS =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(249));

    private final List<Runnable> repairs = new ArrayList<>();
    private final String name;
    private final String net;
    private final int size;

    private NetworkNamespaces(int size) {
        this.size = size;
        int number = 1 + NUMBERS.getAndIncrement() % 249;
        // Names of interfaces have 15 characters at most.
        this.name = "bb" + Long.toString(ProcessHandle.current().pid(), Character.MAX_RADIX) + "x" + number;
        this.net = "10.211." + number + ".";
    }

    /** Returns why namespaces cannot be created here, or an empty string if they can. */
    public static String obstacle() {
        if (!Files.exists(Path.of("/proc/self/ns/net"))) {
            return "this system has no network namespaces";
        }
        try (NetworkNamespaces trial = new NetworkNamespaces(1)) {
            trial.make();
            return "";
        } catch (IllegalStateException e) {
            return e.getMessage();
        }
    }

    public static NetworkNamespaces made(int size) {
        NetworkNamespaces made = new NetworkNamespaces(size);
        try {
            made.make();
            return made;
        } catch (IllegalStateException e) {
            made.close();
            throw e;
        }
    }

    private void make() {
        ip("link", "add", name, "type", "bridge");
        ip("addr", "add", net + "254/24", "dev", name);
        ip("link", "set", name, "up");
        for (int i = 1; i <= size; i++) {
            ip("netns", "add", space(i));
            ip("link", "add", name + "v" + i, "type", "veth", "peer", "name", "eth0", "netns", space(i));
            ip("link", "set", name + "v" + i, "master", name);
            ip("link", "set", name + "v" + i, "up");
            inside(i, "addr", "add", host(i) + "/24", "dev", "eth0");
            inside(i, "link", "set", "eth0", "up");
            inside(i, "link", "set", "lo", "up");
            inside(i, "neigh", "add", net + "253", "lladdr", "02:00:00:00:00:01", "dev", "eth0");
            inside(i, "route", "add", "default", "via", net + "253", "table", NOWHERE);
        }
    }

    private String space(int place) {
        return name + "n" + place;
    }

    private String host(int place) {
        return net + place;
    }

    public List<Place> places() {
        return IntStream.rangeClosed(1, size)
                .mapToObj(i -> new Place(host(i), List.of("ip", "netns", "exec", space(i))))
                .toList();
    }

    /** Blocks all traffic to and from the place. */
    public void isolate(int place) {
        ip("link", "set", name + "v" + place, "nomaster");
    }

    public void rejoin(int place) {
        ip("link", "set", name + "v" + place, "master", name);
    }

    /** Drops the packets from {@code from} to {@code to}. The other direction still works. */
    public void cut(int from, int to) {
        inside(from, "route", "add", "blackhole", host(to) + "/32");
    }

    public void mend(int from, int to) {
        inside(from, "route", "del", "blackhole", host(to) + "/32");
    }

    /** Drops the packets between two places until {@link #repair}. Unlike with {@link #cut}, a new connection gets no error. */
    public void dropBetween(int one, int other) {
        drop(one, other, "");
        drop(other, one, "");
    }

    public void dropToPort(int from, int to, int port) {
        drop(from, to, "dport " + port);
    }

    /** Drops the packets of the connections that two places have now. New connections work. */
    public void forgetConnections(int one, int other) {
        Matcher ports = Pattern.compile("(?m):(\\d+) .*:(\\d+) *$")
                .matcher(run(one, "ss -Htn state established dst " + host(other)));
        if (!ports.find()) {
            throw new IllegalStateException("no connection between the places " + one + " and " + other);
        }
        do {
            drop(one, other, "sport " + ports.group(1) + " dport " + ports.group(2));
            drop(other, one, "sport " + ports.group(2) + " dport " + ports.group(1));
        } while (ports.find());
    }

    private void drop(int from, int to, String ports) {
        String rule = "to " + host(to) + " table " + NOWHERE + " " + ports;
        change(from, "ip rule add " + rule, "ip rule del " + rule);
    }

    /** Drops a random share of the packets that reach the place. Needs {@code nft}, because many kernels lack netem. */
    public void losePackets(int place, int percent) {
        change(place, "nft add table loss", "nft delete table loss");
        run(place, "nft add chain loss in { type filter hook input priority 0 ; }");
        run(place, "nft add rule loss in numgen random mod 100 < " + percent + " drop");
    }

    /** Limits what the place sends. Packets wait for up to half a second, and further ones are dropped. */
    public void throttle(int place, int kilobitsPerSecond) {
        change(
                place,
                "tc qdisc add dev eth0 root tbf burst 4k latency 500ms rate " + kilobitsPerSecond + "kbit",
                "tc qdisc del dev eth0 root");
    }

    /** Ends all faults except those of {@link #isolate} and {@link #cut}. */
    public void repair() {
        repairs.forEach(Runnable::run);
        repairs.clear();
    }

    private void change(int place, String command, String undo) {
        run(place, command);
        repairs.add(() -> run(place, undo));
    }

    private String run(int place, String command) {
        return ip(("netns exec " + space(place) + " " + command).split(" "));
    }

    private void inside(int place, String... arguments) {
        List<String> all = new ArrayList<>(List.of("-n", space(place)));
        all.addAll(List.of(arguments));
        ip(all.toArray(String[]::new));
    }

    private static String ip(String... arguments) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(arguments));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try (InputStream output = process.getInputStream()) {
                String said = new String(output.readAllBytes(), StandardCharsets.UTF_8);
                if (process.waitFor() != 0) {
                    throw new IllegalStateException(String.join(" ", command) + ": " + said.trim());
                }
                return said;
            }
        } catch (IOException e) {
            throw new IllegalStateException("the ip command cannot be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        for (int i = 1; i <= size; i++) {
            attempt("netns", "del", space(i));
        }
        attempt("link", "del", name);
    }

    /** Runs a cleanup command and only logs a failure, because the object may never have been created. */
    private static void attempt(String... arguments) {
        try {
            ip(arguments);
        } catch (IllegalStateException e) {
            System.err.println("while taking a network down: " + e.getMessage());
        }
    }
}
