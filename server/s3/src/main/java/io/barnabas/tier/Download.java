package io.barnabas.tier;

import io.barnabas.storage.tier.BulkStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** A range of an object. The SDK does not retry a stream that has begun, so this class can request the rest. */
final class Download extends BulkStream {
    /** Requests the range without its first bytes. */
    @FunctionalInterface
    interface Rest {
        ResponseInputStream<GetObjectResponse> open(long skippedBytes) throws IOException;
    }

    private final String url;
    private final long length;
    private final Rest rest;
    private final @Nullable LongRetries retries;
    private ResponseInputStream<GetObjectResponse> in;
    private long done;
    private boolean hasEnded;

    /** @param retries null to fail when the stream breaks */
    Download(String url, long length, Rest rest, @Nullable LongRetries retries) throws IOException {
        this.url = url;
        this.length = length;
        this.rest = rest;
        this.retries = retries;
        this.in = rest.open(0);
    }

    @Override
    protected int readSome(byte[] target, int offset, int wanted) throws IOException {
        if (done == length || hasEnded) {
            return -1;
        }
        for (int attempt = 1; ; attempt++) {
            try {
                int read = in.read(target, offset, (int) Math.min(wanted, length - done));
                hasEnded = read < 0 || (done + read == length && in.read() < 0);
                done += Math.max(read, 0);
                return read;
            } catch (IOException | SdkException e) {
                if (retries == null || attempt == LongRetries.MAX_ATTEMPTS) {
                    throw new IOException("A download from " + url + " has ended early: " + e.getMessage(), e);
                }
                in.abort();
                pause(retries.computeDelay(attempt).toMillis());
                in = rest.open(done);
            }
        }
    }

    private static void pause(long ms) throws InterruptedIOException {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("A download was interrupted");
        }
    }

    /** The SDK's close would download the rest, and Apache's broker always asks for a whole segment. */
    @Override
    public void close() throws IOException {
        if (hasEnded) {
            in.close();
        } else {
            in.abort();
        }
    }
}
