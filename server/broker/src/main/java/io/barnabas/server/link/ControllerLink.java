package io.barnabas.server.link;

import io.barnabas.common.protocol.ApiMessage;
import java.util.function.Consumer;

/**
 * Sends requests to the current controller, or calls it directly if this broker is the controller. After a broken
 * connection or a NOT_CONTROLLER response it finds the controller again, so every response comes from the controller
 * itself.
 */
public interface ControllerLink {
    /**
     * Sends AlterPartition, ControlledShutdown or AllocateProducerIds, and retries until the controller responds or time is up. The version
     * is the newest that inter.broker.protocol.version allows.
     *
     * @param timeoutMs milliseconds after which it is given up
     * @param onResponse the controller's answer; on any thread, must not block
     * @param onTimeout called instead when there was none
     */
    void send(ApiMessage request, long timeoutMs, Consumer<ApiMessage> onResponse, Runnable onTimeout);
}
