package io.barnabas.tests.integration.heavy;

import io.barnabas.common.Await;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;

/** A socket that sends and receives 100 kB/s. Its buffers are small, so the broker notices the pace. */
final class SlowSocket extends Socket {
    private static final int BYTES_PER_MS = 100;
    private static final int STEP_BYTES = 10_000;
    private static final int BUFFER_BYTES = 32_768;

    /** The link makes up for the delays of a busy machine, but not for a longer pause of the broker. */
    private static final int CATCH_UP_MS = 500;

    private long dueMs = Long.MIN_VALUE;

    private void pace(int bytes) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        dueMs = Math.max(dueMs, nowMs - CATCH_UP_MS) + bytes / BYTES_PER_MS;
        Await.backOff((int) (dueMs - nowMs));
    }

    @Override
    public void connect(SocketAddress address, int timeoutMs) throws IOException {
        setSendBufferSize(BUFFER_BYTES);
        setReceiveBufferSize(BUFFER_BYTES);
        super.connect(address, timeoutMs);
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                for (int sent = 0; sent < length; sent += STEP_BYTES) {
                    int step = Math.min(STEP_BYTES, length - sent);
                    out.write(bytes, from + sent, step);
                    pace(step);
                }
            }
        };
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int step = in.read(bytes, from, Math.min(STEP_BYTES, length));
                pace(step);
                return step;
            }
        };
    }
}
