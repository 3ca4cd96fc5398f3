package io.barnabas.tests.integration;

import io.barnabas.common.protocol.Message;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.protocol.ResponseHeader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestUtils;

/** Sends requests of any version unchanged and reads the responses. It uses Apache's message classes on a plain socket. */
public final class WireClient implements AutoCloseable {
    private static final int LIMIT_MS = 30_000;

    private final String clientId;
    private final Socket socket;
    private int correlationId;

    public WireClient(int port, String clientId) {
        this("127.0.0.1", port, clientId);
    }

    public WireClient(String host, int port, String clientId) {
        this(new Socket(), host, port, clientId);
    }

    /** @param socket not connected yet, for example one with TLS */
    public WireClient(Socket socket, String host, int port, String clientId) {
        this.socket = socket;
        this.clientId = clientId;
        try {
            socket.connect(new InetSocketAddress(host, port), LIMIT_MS);
            socket.setSoTimeout(LIMIT_MS);
            socket.setTcpNoDelay(true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ApiMessage sendRequest(ApiMessage request, int version) {
        send(request, version);
        return receive(request, version);
    }

    public void send(ApiMessage request, int version) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(api.id)
                .setRequestApiVersion((short) version)
                .setCorrelationId(++correlationId)
                .setClientId(clientId);
        ByteBuffer bytes =
                RequestUtils.serialize(header, api.requestHeaderVersion((short) version), request, (short) version);
        writeFrame(bytes);
    }

    private void writeFrame(ByteBuffer bytes) {
        try {
            byte[] frame = new byte[4 + bytes.remaining()];
            ByteBuffer.wrap(frame).putInt(bytes.remaining()).put(bytes);
            socket.getOutputStream().write(frame);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ApiMessage receive(ApiMessage request, int version) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        try {
            ByteBufferAccessor body = new ByteBufferAccessor(readFrame());
            body.readInt();
            if (api.responseHeaderVersion((short) version) > 0) {
                body.readUnsignedVarint();
            }
            ApiMessage response = api.messageType.newResponse();
            response.read(body, (short) version);
            if (body.remaining() > 0) {
                throw new AssertionError(body.remaining() + " bytes too many in the answer to " + request);
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException("no answer to " + api + " " + version + " " + request, e);
        }
    }

    /** Uses our message classes, for APIs that Apache's 3.9 lacks. Reads the answer into {@code response} and returns that. */
    public <T extends Message> T sendRequest(io.barnabas.common.protocol.ApiMessage request, int version, T response) {
        RequestHeader header = new RequestHeader(request.apiKey(), (short) version, ++correlationId, clientId);
        writeFrame(ByteBuffer.wrap(MessageWriter.toBytes(writer -> {
            header.write(writer);
            request.write(writer, (short) version);
        })));
        try {
            MessageReader body = new MessageReader(readFrame());
            ResponseHeader.read(body, header.toResponseHeader().headerVersion());
            response.read(body, (short) version);
            if (body.remaining() > 0) {
                throw new AssertionError(body.remaining() + " bytes too many in the answer to " + request);
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException("no answer to version " + version + " of " + request, e);
        }
    }

    private ByteBuffer readFrame() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
