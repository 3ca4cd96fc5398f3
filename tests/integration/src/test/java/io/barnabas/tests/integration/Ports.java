package io.barnabas.tests.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports for servers that are killed and restarted. The ports are below the kernel's ephemeral range. Otherwise a
 * client could get the port of a stopped server as its source port, or even connect to itself.
 */
public final class Ports {
    private static final int WIDTH = 20_000;
    private static final int LOWEST = 10_000;
    private static final int USUAL_FIRST = 32_768;
    private static final int TRIES = 1_000;

    /**
     * A TCP port looks free while its server is not running. So this JVM holds the UDP port of the same number until it exits. That
     * keeps all other tests on the machine away, also those of other builds and users.
     */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private Ports() {}

    /** Returns a free TCP port. No port is returned twice. */
    public static int free() {
        return freeAt(0);
    }

    /** Returns a number that gives a free TCP port with each of the offsets, for a program that derives several ports from one. */
    public static synchronized int freeAt(int... offsets) {
        int end = firstEphemeral();
        for (int i = 0; i < TRIES; i++) {
            int port = end - 1 - ThreadLocalRandom.current().nextInt(WIDTH);
            try {
                for (int offset : offsets) {
                    // Reserve first: the probe below must not take the port from another test's starting server.
                    RESERVATIONS.add(new DatagramSocket(port + offset, InetAddress.getLoopbackAddress()));
                    new ServerSocket(port + offset, 1, InetAddress.getLoopbackAddress()).close();
                }
                return port;
            } catch (IOException e) {
                // The port is in use.
            }
        }
        throw new AssertionError("no port is free between " + (end - WIDTH) + " and " + end);
    }

    /** Returns the start of the kernel's ephemeral range, or the usual start if too few ports are below it. */
    private static int firstEphemeral() {
        Path range = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
        try {
            int first = Files.exists(range)
                    ? Integer.parseInt(Files.readString(range).trim().split("\\s+")[0])
                    : USUAL_FIRST;
            return first > LOWEST + WIDTH ? first : USUAL_FIRST;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
