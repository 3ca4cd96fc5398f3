package io.barnabas.server;

import io.barnabas.server.config.keys.BarnabasConfigs;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and starts the {@link HttpListener}. A broker works without it, so failures are only logged. */
final class HttpListeners {
    private static final Logger LOG = LoggerFactory.getLogger(HttpListeners.class);

    private HttpListeners() {}

    /** Starts the HTTP listener. Returns null if it cannot start. */
    static HttpListener start(BrokerView broker) {
        Optional<HttpListener> found = ServiceLoader.load(HttpListener.class).findFirst();
        if (found.isEmpty()) {
            LOG.warn("{} has no effect, because barnabas-console.jar is missing", BarnabasConfigs.HTTP_LISTENER);
            return null;
        }
        HttpListener listener = found.get();
        try {
            listener.start(broker);
            return listener;
        } catch (IOException e) {
            LOG.warn(
                    "/metrics and the health checks are not served: {}. Stop the process that has the port (ss -tlnp shows"
                            + " it; on macOS: lsof -nP -i), or change {}. The broker continues without them",
                    e.getMessage(),
                    BarnabasConfigs.HTTP_LISTENER);
        } catch (RuntimeException e) {
            LOG.error("The HTTP listener cannot start. The broker continues without it", e);
        }
        listener.close();
        return null;
    }
}
