package io.barnabas.tests.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports for servers that are killed and restarted. The ports are below the kernel's ephemeral range. Otherwise a
 * client could get the port of a stopped server as its source port, or even connect to itself. Each parallel test JVM has its own
 * range.
 */
public final class Ports {
    private static final int WIDTH = 3_500;
    private static final int FORKS = 6;
    private static final int LOWEST = 10_000;
    private static final int USUAL_FIRST = 32_768;
    private static final int TRIES = 1_000;

    /** The ports that were returned already. A port looks free until its server starts, so two servers could get the same one. */
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private Ports() {}

    /** Returns a free port. No port is returned twice. */
    public static int free() {
        int end = firstEphemeral() - Integer.getInteger("fork", 1) % FORKS * WIDTH;
        for (int i = 0; i < TRIES; i++) {
            int port = end - 1 - ThreadLocalRandom.current().nextInt(WIDTH);
            if (!GIVEN.add(port)) {
                continue;
            }
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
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
            return first > LOWEST + FORKS * WIDTH ? first : USUAL_FIRST;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
