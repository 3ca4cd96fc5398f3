package io.barnabas.common.security.kerberos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user's ticket cache, which the command {@code kinit} renews. */
final class TicketCache {
    private static final int TIMEOUT_SECONDS = 30;
    private static final int MAX_OUTPUT_BYTES = 500;

    private final String kinit;
    /** The reason of the last warning, which is not repeated for each retry. */
    private String lastReason;

    /**
     * Creates the cache's renewer.
     *
     * @param kinit {@code sasl.kerberos.kinit.cmd}: the path of the command
     */
    TicketCache(String kinit) {
        this.kinit = kinit;
    }

    /** Renews the ticket in the cache if possible. If not, another process may have put a new one there. */
    void renew() {
        Process process = null;
        try {
            process = new ProcessBuilder(kinit, "-R").redirectErrorStream(true).start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                warn("it has not ended within " + TIMEOUT_SECONDS + " s");
            } else if (process.exitValue() != 0) {
                InputStream output = process.getInputStream();
                warn(new String(output.readNBytes(Math.min(output.available(), MAX_OUTPUT_BYTES)), UTF_8).strip());
            } else {
                lastReason = null;
            }
        } catch (IOException e) {
            warn(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (process != null) {
                process.destroy();
            }
        }
    }

    private void warn(String reason) {
        if (!Objects.equals(reason, lastReason)) {
            lastReason = reason;
            Logger log = LoggerFactory.getLogger(TicketCache.class);
            log.warn("'{} -R' did not renew the Kerberos ticket: {}", kinit, reason);
        }
    }
}
