package io.barnabas.tests.transactions;

import io.barnabas.tests.integration.Ports;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** A TCP proxy in front of one listener. It can hold an EndTxn back, and deliver it after the client has sent it again. */
final class EndTxnProxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final int brokerPort;
    private final ServerSocket server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean holdsNext = new AtomicBoolean();
    private volatile byte[] held;
    private volatile int lastVersion;

    EndTxnProxy(int brokerPort) throws IOException {
        this.brokerPort = brokerPort;
        this.server = new ServerSocket(Ports.free(), 0, LOOPBACK);
        threads.execute(this::accept);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** The version of the last EndTxn from any client. */
    int lastVersion() {
        return lastVersion;
    }

    /** Keeps the next EndTxn, and closes its connection so that the client retries at once. */
    void holdNext() {
        holdsNext.set(true);
    }

    /** Delivers the EndTxn that was held back on a new connection, and returns the broker's answer. */
    Errors release() throws IOException {
        try (Socket broker = new Socket(LOOPBACK, brokerPort)) {
            broker.setSoTimeout(60_000);
            broker.getOutputStream().write(held);
            return ((EndTxnResponse) AbstractResponse.parseResponse(payload(readFrame(broker)), header(held))).error();
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                threads.execute(() -> forwardRequests(client));
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    private void forwardRequests(Socket client) {
        try (client;
                Socket broker = new Socket(LOOPBACK, brokerPort)) {
            threads.execute(() -> forwardResponses(broker, client));
            while (true) {
                byte[] request = readFrame(client);
                RequestHeader header = header(request);
                if (header.apiKey() == ApiKeys.END_TXN) {
                    lastVersion = header.apiVersion();
                    if (holdsNext.getAndSet(false)) {
                        held = request;
                        return;
                    }
                }
                broker.getOutputStream().write(request);
            }
        } catch (IOException e) {
            // One side has closed its connection. The other one is closed now, too.
        }
    }

    private static void forwardResponses(Socket broker, Socket client) {
        try (client) {
            broker.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            // The client has closed its connection.
        }
    }

    /** Returns a request or a response together with its size. */
    private static byte[] readFrame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size).array();
        in.readFully(frame, Integer.BYTES, size);
        return frame;
    }

    private static ByteBuffer payload(byte[] frame) {
        return ByteBuffer.wrap(frame).position(Integer.BYTES);
    }

    private static RequestHeader header(byte[] request) {
        return RequestHeader.parse(payload(request));
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
