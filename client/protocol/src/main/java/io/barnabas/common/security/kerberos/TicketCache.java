package io.barnabas.common.security.kerberos;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user's ticket cache, which the command {@code kinit} renews. */
final class TicketCache {
    private static final int TIMEOUT_SECONDS = 30;

    private final String kinit;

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
            process = new ProcessBuilder(kinit, "-R")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                warn("it failed");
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
        Logger log = LoggerFactory.getLogger(TicketCache.class);
        log.warn("'{} -R' did not renew the Kerberos ticket: {}", kinit, reason);
    }
}
