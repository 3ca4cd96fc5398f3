package io.barnabas.tests.integration.comparison;

import io.barnabas.common.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;

/** Writes to a compacted topic. The cleaner runs only at chosen moments, because the result depends on where a cleaning ends. */
final class CompactionArea implements Area {
    private static final String TOPIC = "topic-compacted";
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int TOPIC_RESOURCE = 2;
    /** A dirty ratio that no log exceeds. */
    private static final String NEVER = "1.0";

    private final World world;
    private final Writes writes;
    private final LogArea log;
    private boolean created;

    CompactionArea(World world) {
        this.world = world;
        this.writes = new Writes(world);
        this.log = new LogArea(world);
    }

    @Override
    public Step next() {
        if (!created) {
            created = true;
            return World.create(
                    TOPIC,
                    1,
                    Map.of("cleanup.policy", "compact", "segment.bytes", "1500", "min.cleanable.dirty.ratio", NEVER));
        }
        return switch (world.choices().between(0, 19)) {
            case 0 -> this::clean;
            case 1, 2 -> log.everythingOf(TOPIC, 0);
            default -> writes.next(TOPIC, 0, null);
        };
    }

    private Exchange clean(Side side) {
        Path checkpoint = side.broker().dataDir().resolve("cleaner-offset-checkpoint");
        Path partition = side.broker().dataDir().resolve(TOPIC + "-0");
        long active = activeSegment(partition);
        String cleaned = TOPIC + " 0 " + active;
        // Without a cleaning to wait for, a broker could apply the low ratio many steps later.
        if (active > 0 && !read(checkpoint).contains(cleaned)) {
            setDirtyRatio(side, "0.0");
            Await.until(
                    "everything but the active segment is cleaned",
                    LIMIT,
                    () -> read(checkpoint).contains(cleaned),
                    () -> partition + " " + active + " " + read(checkpoint));
            setDirtyRatio(side, NEVER);
        }
        return new Exchange("clean " + TOPIC, "cleaned up to " + activeSegment(partition), null);
    }

    private static void setDirtyRatio(Side side, String ratio) {
        AlterableConfigCollection configs = new AlterableConfigCollection(List.of(new AlterableConfig()
                        .setName("min.cleanable.dirty.ratio")
                        .setValue(ratio))
                .iterator());
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType((byte) TOPIC_RESOURCE)
                .setResourceName(TOPIC)
                .setConfigs(configs);
        side.send(
                new IncrementalAlterConfigsRequestData()
                        .setResources(new AlterConfigsResourceCollection(
                                List.of(resource).iterator())),
                1);
    }

    private static long activeSegment(Path partition) {
        try (Stream<Path> files = Files.list(partition)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".log"))
                    .mapToLong(name -> Long.parseLong(name.replace(".log", "")))
                    .max()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> read(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
