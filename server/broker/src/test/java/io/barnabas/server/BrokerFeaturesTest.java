package io.barnabas.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.feature.Feature;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerFeaturesTest {
    private record Stopping(Runnable action) implements Feature {
        @Override
        public List<RequestHandler<?>> handlers(ApiServices services) {
            return List.of();
        }

        @Override
        public void stop() {
            action.run();
        }
    }

    @Test
    void shouldStopAllFeaturesInReverseOrderAlthoughOneFails() {
        // Given
        List<String> stopped = new ArrayList<>();
        BrokerFeatures features = new BrokerFeatures(List.of(
                new Stopping(() -> stopped.add("first")),
                new Stopping(() -> {
                    throw new IllegalStateException("cannot stop");
                }),
                new Stopping(() -> stopped.add("last"))));

        // When
        features.stop();

        // Then
        assertEquals(List.of("last", "first"), stopped);
    }
}
