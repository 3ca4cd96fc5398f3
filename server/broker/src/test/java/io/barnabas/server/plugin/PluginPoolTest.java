package io.barnabas.server.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.ManualTime;
import io.barnabas.common.metrics.Metrics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PluginPoolTest {
    private final ManualTime time = new ManualTime();
    private final PluginPool pool = new PluginPool("test", new PluginPool.Size(1, 0, 10), 30_000, new Metrics(), time);

    private PluginTask waiting(boolean holdsUpOthers) {
        PluginTask task = new PluginTask() {
            @Override
            protected void run() {}

            @Override
            protected void onFailure(PluginException cause) {}

            @Override
            protected boolean holdsUpOthers() {
                return holdsUpOthers;
            }
        };
        pool.execute(task);
        return task;
    }

    @Test
    void shouldDropAWaitingTaskEarlyOnlyIfItHoldsUpOthers() throws Exception {
        // Given
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        Plugin plugin = new Plugin("com.example.Slow", 0, new Metrics(), time);
        pool.submit(() -> plugin.call(() -> entered.complete(null) ? answer.join() : null));
        entered.get(20, TimeUnit.SECONDS);
        PluginTask harmless = waiting(false);
        PluginTask inTheWay = waiting(true);
        time.pass(1, TimeUnit.SECONDS);
        PluginTask recent = waiting(true);

        // When
        pool.expire();

        // Then
        assertEquals(
                "The threads plugin-test are busy, and other requests wait for memory. They are in the plugin com.example.Slow",
                inTheWay.failure().getMessage());
        assertNull(harmless.failure());
        assertNull(recent.failure());
        answer.complete(null);
        pool.close();
    }
}
