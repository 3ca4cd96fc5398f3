package io.barnabas.server.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Encrypts the connection of a client. It ends the connection if too many records have no content. Such a record can ask
 * for new keys (RFC 8446, section 4.6.3): it has 27 bytes, needs no login, and costs the network thread as much as hundreds of
 * requests.
 */
final class ClientSslHandler extends SslHandler {
    /** The maximum number of TLS records without content. A handshake has fewer, and clients change their keys after many gigabytes. */
    static final int MAX_EMPTY_RECORDS = 100;
    /** After this much content, the client has another {@link #MAX_EMPTY_RECORDS}. */
    private static final long CONTENT_BYTES = 1024 * 1024;

    private final Connection connection;
    private int emptyRecords;
    private long countedFromBytes;

    /** @param tasks runs the expensive steps of a handshake */
    ClientSslHandler(SSLEngine engine, Executor tasks, Connection connection) {
        super(engine, tasks);
        this.connection = connection;
    }

    /** Decrypts one record, if it is complete. */
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        int unreadBytes = in.readableBytes();
        long receivedBytes = connection.receivedBytes();
        super.decode(context, in, out);
        if (in.readableBytes() < unreadBytes && connection.receivedBytes() == receivedBytes) {
            onEmptyRecord(receivedBytes);
        }
    }

    private void onEmptyRecord(long receivedBytes) throws SSLException {
        if (receivedBytes - countedFromBytes >= CONTENT_BYTES) {
            countedFromBytes = receivedBytes;
            emptyRecords = 0;
        }
        emptyRecords++;
        if (emptyRecords > MAX_EMPTY_RECORDS) {
            String reason = "it has sent more than " + MAX_EMPTY_RECORDS + " TLS records without content";
            connection.closeFor(reason);
            // Ends the loop that decrypts what has arrived.
            throw new SSLException(reason);
        }
    }
}
