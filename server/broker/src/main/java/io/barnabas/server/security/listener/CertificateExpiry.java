package io.barnabas.server.security.listener;

import io.barnabas.common.security.tls.TlsContext;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once a day about certificates that expire soon. Used by one thread at a time. */
final class CertificateExpiry {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiry.class);
    private static final long WARNING_MS = TimeUnit.DAYS.toMillis(30);
    private static final long REPETITION_MS = TimeUnit.DAYS.toMillis(1);

    /** The times of the warnings of the last day. */
    private final Map<X509Certificate, Long> warnedMs = new HashMap<>();

    /**
     * Looks at the certificate of one user of TLS.
     *
     * @param user the user's description in the log
     */
    void check(String user, TlsContext tls, long nowMs) {
        warnedMs.values().removeIf(thenMs -> nowMs - thenMs >= REPETITION_MS);
        for (X509Certificate certificate : tls.ownCertificates()) {
            long expiresMs = certificate.getNotAfter().getTime();
            if (expiresMs - nowMs < WARNING_MS && warnedMs.putIfAbsent(certificate, nowMs) == null) {
                LOG.warn(
                        "The certificate of {} ({}) {} on {}. Replace the file in ssl.keystore.location: the broker"
                                + " notices it without a restart",
                        user,
                        certificate.getSubjectX500Principal().getName(),
                        expiresMs < nowMs ? "expired" : "expires",
                        Instant.ofEpochMilli(expiresMs));
            }
        }
    }
}
