package io.barnabas.clients;

import io.barnabas.clients.errors.SslAuthenticationException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ReadableByteChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/** Encrypts and decrypts the frames of a non-blocking socket with TLS. It buffers at most one TLS record in each direction. */
final class TlsChannel implements ReadableByteChannel {
    private static final ByteBuffer[] NO_DATA = {ByteBuffer.allocate(0)};

    private final ByteChannel socket;
    private final SSLEngine engine;
    /** Received and not decrypted. */
    private final ByteBuffer encryptedIn;
    /** Decrypted and not read. */
    private final ByteBuffer decrypted;
    /** Encrypted and not taken by the socket. */
    private final ByteBuffer encryptedOut;

    private boolean accepted;
    private boolean ended;

    /** @param engine new, in client mode */
    TlsChannel(ByteChannel socket, SSLEngine engine) throws IOException {
        this.socket = socket;
        this.engine = engine;
        int recordBytes = engine.getSession().getPacketBufferSize();
        this.encryptedIn = ByteBuffer.allocate(recordBytes).limit(0);
        this.encryptedOut = ByteBuffer.allocate(recordBytes).limit(0);
        this.decrypted = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize())
                .limit(0);
        engine.beginHandshake();
    }

    /**
     * Continues the handshake as far as the socket allows.
     *
     * @return whether it is complete
     * @throws RefusedException if one side refuses the certificate or the parameters of the other
     */
    boolean handshake() throws IOException {
        try {
            while (respond()) {
                if (engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
                    return true;
                }
                if (!decryptNext()) {
                    if (ended) {
                        throw new EOFException("The peer closed the connection during the TLS handshake");
                    }
                    return false;
                }
            }
            return false;
        } catch (SSLException e) {
            throw refused(e);
        }
    }

    private static RefusedException refused(SSLException cause) {
        return new RefusedException(new SslAuthenticationException("SSL handshake failed", cause));
    }

    /** Sends what the protocol requires now. Returns false if the socket takes no more. */
    private boolean respond() throws IOException {
        while (flush()) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> encrypt(NO_DATA);
                default -> {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the socket has taken everything. Tries to write the rest. */
    boolean flush() throws IOException {
        if (encryptedOut.hasRemaining()) {
            socket.write(encryptedOut);
        }
        return !encryptedOut.hasRemaining();
    }

    private void encrypt(ByteBuffer[] data) throws IOException {
        encryptedOut.clear();
        Status status = engine.wrap(data, encryptedOut).getStatus();
        encryptedOut.flip();
        if (status != Status.OK && !encryptedOut.hasRemaining()) {
            throw new EOFException("The TLS connection is closed");
        }
    }

    /** Writes as much of a frame as the socket takes. Returns whether that is all of it. */
    boolean write(ByteBuffer[] frame) throws IOException {
        ByteBuffer last = frame[frame.length - 1];
        try {
            while (flush()) {
                if (!last.hasRemaining()) {
                    return true;
                }
                encrypt(frame);
            }
            return false;
        } catch (IOException e) {
            if (!accepted) {
                // The peer may have refused this client's certificate and closed the connection.
                decryptNext();
            }
            throw e;
        }
    }

    /** Reads until the buffer is full, or nothing more has arrived. */
    @Override
    public int read(ByteBuffer into) throws IOException {
        int start = into.position();
        while (into.hasRemaining()) {
            if (decrypted.hasRemaining()) {
                int count = Math.min(decrypted.remaining(), into.remaining());
                into.put(decrypted.slice(decrypted.position(), count));
                decrypted.position(decrypted.position() + count);
            } else if (!(into.remaining() >= decrypted.capacity() ? decrypt(into) : decryptNext())) {
                break;
            }
        }
        int count = into.position() - start;
        return count == 0 && ended ? -1 : count;
    }

    private boolean decryptNext() throws IOException {
        decrypted.clear();
        try {
            return decrypt(decrypted);
        } finally {
            decrypted.flip();
        }
    }

    /** Decrypts one record. Returns false if it has not arrived completely, or none will come. */
    private boolean decrypt(ByteBuffer into) throws IOException {
        try {
            while (true) {
                SSLEngineResult result = engine.unwrap(encryptedIn, into);
                switch (result.getStatus()) {
                    case OK -> {
                        accepted |= result.bytesProduced() > 0;
                        // The peer can ask for new keys at any time.
                        respond();
                        return true;
                    }
                    case BUFFER_UNDERFLOW -> {
                        if (!receive()) {
                            return false;
                        }
                    }
                    case CLOSED -> {
                        ended = true;
                        return false;
                    }
                    case BUFFER_OVERFLOW -> throw new SSLException("A TLS record is too large");
                }
            }
        } catch (SSLException e) {
            // With TLS 1.3, a server checks the certificate of the client after the client has finished its handshake.
            throw accepted ? e : refused(e);
        }
    }

    private boolean receive() throws IOException {
        encryptedIn.compact();
        int count = socket.read(encryptedIn);
        encryptedIn.flip();
        ended |= count < 0;
        return count > 0;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    /** Sends the peer the closing alert, or the reason why its certificate is refused. Then closes the socket. */
    @Override
    public void close() throws IOException {
        try (socket) {
            engine.closeOutbound();
            while (flush() && !engine.isOutboundDone()) {
                encrypt(NO_DATA);
                if (!encryptedOut.hasRemaining()) {
                    // The engine waits for a handshake task that is no longer needed.
                    return;
                }
            }
        } catch (SSLException e) {
            // The handshake has failed already, and the peer knows why.
            ended = true;
        }
    }
}
