package io.barnabas.server.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualTime;
import io.barnabas.common.metrics.Metrics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PluginPoolTest {
    private final ManualTime time = new ManualTime();
    private final PluginPool pool = new PluginPool("test", new PluginPool.Size(1, 0, 10), 30_000, new Metrics(), time);

    @Test
    void shouldLetACallAndTheTasksBehindItWaitUntilTheTimeLimit() throws Exception {
        // Given
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        Plugin plugin = new Plugin("com.example.Slow", 0, new Metrics(), time);
        var running = pool.submit(() -> plugin.call(() -> entered.complete(null) ? answer.join() : null));
        entered.get(20, TimeUnit.SECONDS);
        var waiting = pool.submit(() -> null);

        // When, then
        time.pass(29_999, TimeUnit.MILLISECONDS);
        pool.expire();
        assertFalse(running.isDone());
        assertFalse(waiting.isDone());
        time.pass(1, TimeUnit.MILLISECONDS);
        pool.expire();
        assertTrue(running.isCompletedExceptionally());
        assertEquals(
                "The threads plugin-test were busy for 30000 ms. They are in the plugin com.example.Slow",
                waiting.handle((nothing, failure) -> failure.getMessage()).getNow(null));
        answer.complete(null);
        pool.close();
    }
}
