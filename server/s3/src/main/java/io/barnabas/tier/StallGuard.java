package io.barnabas.tier;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;

/**
 * An HTTP client that ends a request which makes no progress, so that the SDK retries it.
 *
 * <p>The time-out of a socket does not cover writes (aws-sdk-java-v2#1505). The SDK's limit for a whole attempt would have to allow half
 * an hour for a large segment on a slow link.
 */
final class StallGuard implements SdkHttpClient {
    /** The pools of the broker limit the requests. */
    private static final int MAX_CONNECTIONS = 1024;

    private final long limitNs;
    private final SdkHttpClient client;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "tier-s3-timer");
        thread.setDaemon(true);
        return thread;
    });

    StallGuard(Duration limit) {
        this.limitNs = limit.toNanos();
        this.client = Apache5HttpClient.builder()
                .socketTimeout(limit)
                .maxConnections(MAX_CONNECTIONS)
                .build();
        timer.setRemoveOnCancelPolicy(true);
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return request.contentStreamProvider()
                .<ExecutableHttpRequest>map(body -> new Upload(request, body))
                .orElseGet(() -> client.prepareRequest(request));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }

    private final class Upload implements ExecutableHttpRequest {
        private final ExecutableHttpRequest request;
        private volatile long progressNs = System.nanoTime();
        private volatile boolean isStalled;

        Upload(HttpExecuteRequest original, ContentStreamProvider body) {
            this.request = client.prepareRequest(HttpExecuteRequest.builder()
                    .request(original.httpRequest())
                    .contentStreamProvider(() -> watch(body.newStream()))
                    .build());
        }

        /** The client reads more of the body only when the socket has taken the last part. */
        private InputStream watch(InputStream body) {
            return new FilterInputStream(body) {
                @Override
                public int read(byte[] target, int offset, int length) throws IOException {
                    progressNs = System.nanoTime();
                    return in.read(target, offset, length);
                }
            };
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            Future<?> checks = timer.scheduleWithFixedDelay(this::check, limitNs, limitNs / 10, TimeUnit.NANOSECONDS);
            try {
                return request.call();
            } catch (IOException | RuntimeException e) {
                if (isStalled) {
                    throw new SocketTimeoutException("The upload has stalled");
                }
                throw e;
            } finally {
                checks.cancel(false);
            }
        }

        private void check() {
            if (System.nanoTime() - progressNs >= limitNs) {
                isStalled = true;
                request.abort();
            }
        }

        @Override
        public void abort() {
            request.abort();
        }
    }
}
