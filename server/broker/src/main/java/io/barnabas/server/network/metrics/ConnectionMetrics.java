package io.barnabas.server.network.metrics;

import io.barnabas.server.handler.ClientInformation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Counts what happens on one connection. Used on its event loop. */
public final class ConnectionMetrics {
    private final ProcessorMetrics processor;
    /** The connections with the same software as this one. */
    private @Nullable AtomicInteger sameSoftware;
    /** The connections with the same cipher as this one. Null without TLS. */
    private @Nullable AtomicInteger sameCipher;

    ConnectionMetrics(ProcessorMetrics processor) {
        this.processor = processor;
    }

    public void onOpened() {
        processor.opened.mark();
        onClientInformation(ClientInformation.UNKNOWN);
    }

    public void onClosed() {
        processor.closed.mark();
        leave(sameSoftware);
        leave(sameCipher);
    }

    public void onReceivedBytes(int bytes) {
        processor.receivedBytes.mark(bytes);
    }

    public void onReceived() {
        processor.received.mark();
    }

    public void onSent(int bytes) {
        processor.sent.mark();
        processor.sentBytes.mark(bytes);
        processor.sentSizes.update(bytes);
    }

    public void onClientInformation(ClientInformation client) {
        leave(sameSoftware);
        sameSoftware =
                join("clientSoftwareName", client.softwareName(), "clientSoftwareVersion", client.softwareVersion());
    }

    /** Counts the connection under its cipher after the TLS handshake. */
    public void onEncrypted(SSLSession session) {
        leave(sameCipher);
        sameCipher = join("cipher", session.getCipherSuite(), "protocol", session.getProtocol());
    }

    /**
     * Counts a successful login.
     *
     * @param canReauthenticate whether the client knows how to re-authenticate before the login expires
     */
    public void onLogin(boolean canReauthenticate) {
        processor.logins.mark();
        if (!canReauthenticate) {
            processor.finalLogins.mark();
        }
    }

    /** Counts a re-authentication (KIP-368). */
    public void onReauthentication(long durationNs) {
        processor.reauthentications.mark();
        processor.reauthenticationMs.update(TimeUnit.NANOSECONDS.toMillis(durationNs));
    }

    public void onFailedLogin(boolean again) {
        (again ? processor.failedReauthentications : processor.failedLogins).mark();
    }

    public void onExpired() {
        processor.expired.mark();
    }

    private AtomicInteger join(String tag, String value, String otherTag, String otherValue) {
        Map<String, String> tags = new LinkedHashMap<>();
        tags.put(tag, value);
        tags.put(otherTag, otherValue);
        return processor.join(tags);
    }

    private static void leave(@Nullable AtomicInteger number) {
        if (number != null) {
            number.decrementAndGet();
        }
    }
}
