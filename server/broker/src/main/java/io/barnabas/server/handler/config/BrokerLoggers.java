package io.barnabas.server.handler.config;

import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.ConfigChanges;
import io.barnabas.server.config.ConfigOp;
import io.barnabas.server.config.ConfigSource;
import io.barnabas.server.config.DescribedConfig;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.log4j.Level;
import org.apache.log4j.LogManager;
import org.apache.log4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows and changes the log levels of this broker (KIP-412), with the rules and messages of Apache Kafka 3.9. Changes last
 * until the broker stops. This class is loaded by the first request for log levels.
 */
final class BrokerLoggers {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger("kafka.server.ConfigAdminManager");
    private static final String ROOT = "root";
    /** The log levels, in the order in which Apache Kafka names them. */
    private static final List<String> LEVELS = List.of("DEBUG", "ERROR", "FATAL", "INFO", "TRACE", "WARN");

    private BrokerLoggers() {}

    /** Returns all loggers by name. A logger without a level of its own has that of its parent. */
    static List<DescribedConfig> describe(int brokerId, String resourceName) {
        if (resourceName == null || resourceName.isEmpty()) {
            throw new ApiException(Errors.INVALID_REQUEST, "Broker id must not be empty");
        }
        if (id(resourceName, "Broker") != brokerId) {
            throw new ApiException(
                    Errors.INVALID_REQUEST,
                    "Unexpected broker id, expected " + brokerId + " but received " + resourceName);
        }
        Map<String, String> levels = new TreeMap<>();
        levels.put(ROOT, LogManager.getRootLogger().getLevel().toString());
        Enumeration<?> loggers = LogManager.getCurrentLoggers();
        while (loggers.hasMoreElements()) {
            Logger logger = (Logger) loggers.nextElement();
            levels.put(logger.getName(), logger.getEffectiveLevel().toString());
        }
        List<DescribedConfig> described = new ArrayList<>(levels.size());
        levels.forEach((name, level) -> described.add(new DescribedConfig(
                name,
                level,
                ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG,
                false,
                false,
                List.of(),
                Optional.empty(),
                null)));
        return described;
    }

    /**
     * Changes the levels of loggers, or only checks the changes.
     *
     * @throws ApiException if one of the changes is invalid. None is made then
     */
    static void alter(int brokerId, String resourceName, List<ConfigOp> ops, boolean validateOnly) {
        ConfigChanges.throwIfMalformed(ops);
        if (id(resourceName, "Node") != brokerId) {
            throw new ApiException(
                    Errors.INVALID_REQUEST,
                    "Unexpected node id. Expected " + brokerId + ", but received " + resourceName);
        }
        ops.forEach(BrokerLoggers::throwIfInvalid);
        if (!validateOnly) {
            ops.forEach(BrokerLoggers::apply);
        }
    }

    private static int id(String resourceName, String kind) {
        try {
            return Integer.parseInt(resourceName);
        } catch (NumberFormatException e) {
            throw new ApiException(Errors.INVALID_REQUEST, kind + " id must be an integer, but it is: " + resourceName);
        }
    }

    private static void throwIfInvalid(ConfigOp op) {
        if (op.type() != ConfigOp.Type.SET && op.type() != ConfigOp.Type.DELETE) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, op.type() + " operation is not allowed for the BROKER_LOGGER resource");
        }
        if (existing(op.name()) == null) {
            throw new ApiException(Errors.INVALID_CONFIG, "Logger " + op.name() + " does not exist!");
        }
        if (op.type() == ConfigOp.Type.DELETE && op.name().equals(ROOT)) {
            throw new ApiException(
                    Errors.INVALID_REQUEST, "Removing the log level of the " + ROOT + " logger is not allowed");
        }
        if (op.type() == ConfigOp.Type.SET && !LEVELS.contains(op.value())) {
            throw new ApiException(
                    Errors.INVALID_CONFIG,
                    "Cannot set the log level of " + op.name() + " to " + op.value()
                            + " as it is not a supported log level. Choose one of "
                            + String.join(", ", LEVELS));
        }
    }

    /** Changes the level of a logger. It logs this at WARN, because it changes what the log contains from here on. */
    private static void apply(ConfigOp op) {
        Logger logger = existing(op.name());
        if (op.type() == ConfigOp.Type.SET) {
            logger.setLevel(Level.toLevel(op.value()));
            LOG.warn("Updated the log level of {} to {}", op.name(), op.value());
        } else {
            logger.setLevel(null);
            LOG.warn("Unset the log level of {}", op.name());
        }
    }

    private static Logger existing(String name) {
        return name.equals(ROOT) ? LogManager.getRootLogger() : LogManager.exists(name);
    }
}
