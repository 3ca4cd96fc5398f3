package io.barnabas.feature.group.rules.common;

import io.barnabas.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the group coordinator's log lines under Apache's logger name and with its prefixes. */
public final class GroupLogger {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.coordinator.group.GroupCoordinator");

    private final String prefix;
    private final TopicPartition partition;

    public GroupLogger(int brokerId, TopicPartition partition) {
        this.prefix = "[GroupCoordinator " + brokerId + "]: ";
        this.partition = partition;
    }

    /** Logs at INFO with the coordinator's prefix. */
    public void info(String format, @Nullable Object... arguments) {
        if (LOG.isInfoEnabled()) {
            LOG.info(prefix + format, arguments);
        }
    }

    /** Logs at WARN with the coordinator's prefix. */
    public void warn(String format, Object... arguments) {
        LOG.warn(prefix + format, arguments);
    }

    /** Describes the group, its state, its generation and its partition for a log line. */
    public String where(Group group) {
        return "group " + group.id() + " in state " + group.stateName() + " with generation " + group.generation()
                + " (" + partition + ")";
    }
}
