package io.barnabas.tests.fuzz;

import io.barnabas.common.Time;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.config.HeapBudget;
import io.barnabas.server.handler.RequestHandlers;
import io.barnabas.server.network.SocketServer;
import io.barnabas.server.network.listener.ListenerEndpoint;
import io.barnabas.server.network.listener.SocketServerConfig;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.network.listener.SocketServerConfig.RequestLimits;
import io.barnabas.server.network.listener.SocketServerConfig.SocketOptions;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;

/** Exchanges frames with a socket server that it starts. It connects again after the server has closed the connection. */
public final class FrameClient implements AutoCloseable {
    private static final String LISTENER = "FUZZ";
    private static final String HOST = "127.0.0.1";

    private final SocketServer server;
    private Socket socket;
    private DataInputStream in;

    public FrameClient(ListenerSecurity security, RequestHandlers handlers) {
        List<ListenerEndpoint> listeners = List.of(new ListenerEndpoint(LISTENER, security, HOST, 0));
        server = new SocketServer(
                new SocketServerConfig(
                        0, listeners, 1, SocketOptions.DEFAULT, ConnectionLimits.DEFAULT, RequestLimits.DEFAULT),
                handlers,
                CommonHeap.of(HeapBudget.sharedBytes()),
                Time.SYSTEM);
        server.bind();
        server.enableRequestProcessing();
    }

    /** A request with its header, without the length of the frame. */
    public static byte[] request(ApiMessage body, int version, int correlationId) {
        ByteBuf bytes = Unpooled.buffer();
        MessageWriter writer = new MessageWriter(bytes);
        new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, correlationId, "c").write(writer);
        body.write(writer, (short) version);
        return ByteBufUtil.getBytes(bytes);
    }

    /** Sends the frames at once. */
    public void send(List<byte[]> frames) throws IOException {
        if (socket == null) {
            socket = new Socket();
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Findings.HANG_S * 1_000 / 2);
            // Closed connections would otherwise wait in TIME_WAIT and use up the ports of the machine.
            socket.setSoLinger(true, 0);
            socket.connect(new InetSocketAddress(HOST, server.boundPort(LISTENER)));
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        }
        ByteBuf bytes = Unpooled.buffer();
        frames.forEach(frame -> bytes.writeInt(frame.length).writeBytes(frame));
        try {
            socket.getOutputStream().write(ByteBufUtil.getBytes(bytes));
        } catch (SocketException e) {
            // The server has closed the connection, which receive() reports.
        }
    }

    /** Returns the next frame, or null if the server has closed the connection. */
    public ByteBuffer receive() throws IOException {
        try {
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            return ByteBuffer.wrap(frame);
        } catch (EOFException | SocketException e) {
            socket.close();
            socket = null;
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        if (socket != null) {
            socket.close();
        }
    }
}
