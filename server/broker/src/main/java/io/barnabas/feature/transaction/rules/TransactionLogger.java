package io.barnabas.feature.transaction.rules;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the transaction coordinator's log lines under Apache's logger name and with its prefixes. */
final class TransactionLogger {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.coordinator.transaction.TransactionCoordinator");

    private final String prefix;

    TransactionLogger(int brokerId) {
        this.prefix = "[TransactionCoordinator id=" + brokerId + "] ";
    }

    void info(String format, Object... arguments) {
        if (LOG.isInfoEnabled()) {
            LOG.info(prefix + format, arguments);
        }
    }

    void warn(String format, Object... arguments) {
        LOG.warn(prefix + format, arguments);
    }

    void debug(String format, Object... arguments) {
        if (LOG.isDebugEnabled()) {
            LOG.debug(prefix + format, arguments);
        }
    }
}
