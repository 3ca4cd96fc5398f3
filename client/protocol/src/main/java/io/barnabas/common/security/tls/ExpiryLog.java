package io.barnabas.common.security.tls;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The warnings in the log about certificates that expire soon. Used by one thread at a time. */
public final class ExpiryLog {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryLog.class);
    private static final long REPETITION_MS = TimeUnit.DAYS.toMillis(1);

    /** The times of the warnings of the last day, by their texts. */
    private final Map<String, Long> warnedMs = new HashMap<>();

    /** Warns once a day about each certificate whose renewal is due, and again as soon as it has expired. */
    public void warn(List<WatchedCertificate> certificates, long nowMs) {
        warnedMs.values().removeIf(thenMs -> nowMs - thenMs >= REPETITION_MS);
        for (String warning : WatchedCertificate.warnings(certificates, nowMs)) {
            if (warnedMs.putIfAbsent(warning, nowMs) == null) {
                LOG.warn("{} See \"Certificates that expire\" in docs/secure/tls-and-logins.md.", warning);
            }
        }
    }
}
