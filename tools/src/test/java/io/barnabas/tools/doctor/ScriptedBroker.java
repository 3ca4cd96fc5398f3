package io.barnabas.tools.doctor;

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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Gives the same answer to each request for an API, and closes the connection after a request without one. */
final class ScriptedBroker implements AutoCloseable {
    private final ServerSocket server;
    private final Map<ApiKeys, ApiMessage> answers = new EnumMap<>(ApiKeys.class);

    ScriptedBroker(Map<ApiKeys, ApiMessage> answers) throws IOException {
        this(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), answers);
    }

    ScriptedBroker(ServerSocket server, Map<ApiKeys, ApiMessage> answers) {
        this.server = server;
        this.answers.putAll(answers);
        List<ApiVersion> versions = List.of(ApiKeys.values()).stream()
                .map(api -> new ApiVersion()
                        .setApiKey(api.id)
                        .setMinVersion(api.oldestVersion())
                        .setMaxVersion(api.latestVersion()))
                .toList();
        this.answers.put(ApiKeys.API_VERSIONS, new ApiVersionsResponseData().setApiKeys(versions));
        Thread thread = new Thread(this::accept, "scripted-broker");
        thread.setDaemon(true);
        thread.start();
    }

    /** Its address under the name of its certificates. */
    String address() {
        return "localhost:" + server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                talk(socket);
            } catch (IOException e) {
                // The client has disconnected, or the test is over.
            }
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
            RequestHeader header = RequestHeader.read(new MessageReader(Unpooled.wrappedBuffer(in.readNBytes(size))));
            ApiMessage answer = answers.get(header.api());
            if (answer == null) {
                return;
            }
            ByteBuf buffer = Unpooled.buffer();
            MessageWriter writer = new MessageWriter(buffer);
            header.toResponseHeader().write(writer);
            answer.write(writer, header.apiVersion());
            out.writeInt(buffer.readableBytes());
            out.write(buffer.array(), 0, buffer.readableBytes());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
