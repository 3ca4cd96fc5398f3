package io.barnabas.coordination.zookeeper;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A TCP proxy in front of a server on this machine, which can lose replies and connections. */
final class Relay implements AutoCloseable {
    /** A request for this path closes its connection, and gets no reply. */
    static final String FATAL_PATH = "/disconnect";

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private volatile boolean losingReplies;
    private boolean cut;

    Relay(int serverPort) throws IOException {
        inBackground(() -> {
            while (!listener.isClosed()) {
                relay(listener.accept(), serverPort);
            }
        });
    }

    private synchronized void relay(Socket client, int serverPort) throws IOException {
        if (cut) {
            client.close();
            return;
        }
        Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        sockets.add(client);
        sockets.add(server);
        inBackground(() -> copy(client, server, false));
        inBackground(() -> copy(server, client, true));
    }

    private void copy(Socket from, Socket to, boolean replies) throws IOException {
        try (to;
                InputStream input = from.getInputStream()) {
            byte[] bytes = new byte[8192];
            for (int count; (count = input.read(bytes)) >= 0; ) {
                if (new String(bytes, 0, count, StandardCharsets.US_ASCII).contains(FATAL_PATH)) {
                    return;
                }
                if (!replies || !losingReplies) {
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
        }
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    void loseReplies() {
        losingReplies = true;
    }

    /** Closes all connections, and refuses new ones until {@link #heal}. */
    synchronized void cut() throws IOException {
        cut = true;
        for (Socket socket; (socket = sockets.poll()) != null; ) {
            socket.close();
        }
    }

    synchronized void heal() {
        losingReplies = false;
        cut = false;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }

    private interface Transfer {
        void run() throws IOException;
    }

    private static void inBackground(Transfer transfer) {
        Thread thread = new Thread(() -> {
            try {
                transfer.run();
            } catch (IOException e) {
                // A closed socket is the normal end.
                return;
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
