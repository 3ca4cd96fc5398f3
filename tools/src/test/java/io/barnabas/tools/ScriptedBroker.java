package io.barnabas.tools;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Answers the requests of each connection on a thread of its own, and closes the connection after a request without an answer. */
public final class ScriptedBroker implements AutoCloseable {
    private final ServerSocket server;
    private final Map<ApiKeys, UnaryOperator<ApiMessage>> responses = new ConcurrentHashMap<>();

    public ScriptedBroker(Map<ApiKeys, ApiMessage> responses) throws IOException {
        this(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), responses);
    }

    public ScriptedBroker(ServerSocket server, Map<ApiKeys, ApiMessage> responses) {
        this.server = server;
        responses.forEach((api, answer) -> this.responses.put(api, request -> answer));
        List<ApiVersion> versions = List.of(ApiKeys.values()).stream()
                .map(api -> new ApiVersion()
                        .setApiKey(api.id)
                        .setMinVersion(api.oldestVersion())
                        .setMaxVersion(api.latestVersion()))
                .toList();
        this.responses.put(ApiKeys.API_VERSIONS, request -> new ApiVersionsResponseData().setApiKeys(versions));
        listen();
    }

    private void listen() {
        Thread thread = new Thread(this::accept, "scripted-broker");
        thread.setDaemon(true);
        thread.start();
    }

    /** Computes the answers of an API from now on. */
    public void serve(ApiKeys api, UnaryOperator<ApiMessage> handler) {
        responses.put(api, handler);
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Its address under the name of its certificates. */
    public String address() {
        return "localhost:" + port();
    }

    private void accept() {
        try (Socket socket = server.accept()) {
            listen();
            socket.setTcpNoDelay(true);
            talk(socket);
        } catch (IOException e) {
            // The client has disconnected, or the test is over.
        }
    }

    private void talk(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        while (true) {
            int size = in.readInt();
            if (size < 0 || size > 1000) {
                out.writeLong(0);
                return;
            }
            MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(in.readNBytes(size)));
            RequestHeader header = RequestHeader.read(reader);
            ApiMessage request = ApiMessages.newRequest(header.api());
            request.read(reader, header.apiVersion());
            ApiMessage response =
                    responses.getOrDefault(header.api(), any -> null).apply(request);
            if (response == null) {
                return;
            }
            ByteBuf buffer = Unpooled.buffer();
            MessageWriter writer = new MessageWriter(buffer);
            header.toResponseHeader().write(writer);
            response.write(writer, header.apiVersion());
            out.writeInt(buffer.readableBytes());
            out.write(buffer.array(), 0, buffer.readableBytes());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
