package io.barnabas.tests.integration.comparison;

import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;

/** An action that runs against both brokers. Its random choices are made before it runs. */
interface Step {
    /** Runs the step against one broker and returns the request and the response. */
    Exchange play(Side side);

    /** Called when both brokers gave this response. Updates the state for later steps. */
    default void agreed(Exchange exchange) {}

    /** Returns a step that sends a request. If both brokers give the same response, it is passed to {@code agreed}. */
    static Step send(ApiMessage request, int version, Consumer<ApiMessage> agreed) {
        return new Step() {
            @Override
            public Exchange play(Side side) {
                return side.send(request, version);
            }

            @Override
            public void agreed(Exchange exchange) {
                if (exchange.response() != null) {
                    agreed.accept(exchange.response());
                }
            }
        };
    }
}
