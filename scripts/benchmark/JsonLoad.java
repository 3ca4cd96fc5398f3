import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import net.jpountz.lz4.LZ4Factory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.DefaultRecordBatch;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.xerial.snappy.Snappy;

/**
 * The JSON records of json_loads.py. It answers each input line with one line:
 *
 * <ul>
 *   <li>{@code write CODEC BATCH_RECORDS RECORDS KEYS FILE} writes batches as Apache's producer would send them.
 *   <li>{@code codec CODEC BATCH_RECORDS RECORDS} answers with the codec's CPU nanoseconds to compress and to decompress them.
 *   <li>{@code open NAME key=value...} starts the clients of the mixed load for one cluster.
 *   <li>{@code mix NAME RECORDS} answers with the bytes sent, and the p50 and p99 from producer to consumer in microseconds.
 * </ul>
 */
public final class JsonLoad {
    private static final long YESTERDAY_MS = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
    private static final List<String> STATES = List.of("created", "paid", "packed", "shipped", "delivered", "returned");
    private static final List<String> CITIES = List.of("Lisbon", "Nairobi", "Osaka", "Toronto", "Lima", "Hamburg", "Perth");

    private JsonLoad() {}

    public static void main(String[] args) throws Exception {
        // The other clients' threads would keep the JVM alive, and the benchmark waiting.
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> fail(failure));
        Map<String, Mixed> clusters = new HashMap<>();
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] words = line.split(" ");
            String answer = "done";
            switch (words[0]) {
                case "write" -> write(words[1], number(words[2]), number(words[3]), number(words[4]), words[5]);
                case "codec" -> answer = Codec.of(words[1]).time(number(words[2]), number(words[3]));
                case "open" -> clusters.put(words[1], new Mixed(Arrays.copyOfRange(words, 2, words.length)));
                case "mix" -> answer = clusters.get(words[1]).run(number(words[2]));
                default -> throw new IllegalArgumentException(line);
            }
            System.out.println(answer);
        }
        System.exit(0);
    }

    private static int number(String word) {
        return Integer.parseInt(word);
    }

    private static void fail(Throwable failure) {
        System.err.println(failure);
        System.exit(1);
    }

    private static byte[] json(Random random) {
        return ("{\"id\":\"" + Long.toHexString(random.nextLong()) + "\",\"customer\":" + random.nextInt(1_000_000)
                        + ",\"state\":\"" + STATES.get(random.nextInt(STATES.size()))
                        + "\",\"city\":\"" + CITIES.get(random.nextInt(CITIES.size()))
                        + "\",\"items\":[{\"article\":" + random.nextInt(10_000) + ",\"quantity\":" + random.nextInt(1, 10)
                        + ",\"cents\":" + random.nextInt(50_000) + "}],\"currency\":\"EUR\",\"time\":"
                        + (1_700_000_000_000L + random.nextInt(1_000_000)) + "}")
                .getBytes(UTF_8);
    }

    /** The first records of a log use each key once, and the later ones update random keys. */
    private static ByteBuffer batch(String codec, int first, int size, int keys) {
        Random random = new Random(first);
        SimpleRecord[] records = new SimpleRecord[size];
        for (int i = 0; i < size; i++) {
            String key = "order-" + (first + i < keys ? first + i : random.nextInt(keys));
            records[i] = new SimpleRecord(YESTERDAY_MS, key.getBytes(UTF_8), json(random));
        }
        return MemoryRecords.withRecords(Compression.of(codec).build(), records).buffer();
    }

    private static void write(String codec, int batchRecords, int records, int keys, String file) throws Exception {
        try (var out = new FileOutputStream(file)) {
            for (int first = 0; first < records; first += batchRecords) {
                out.getChannel().write(batch(codec, first, batchRecords, keys));
            }
        }
    }

    private interface Step {
        /** Returns the length of the output. */
        int apply(byte[] in, byte[] out) throws Exception;
    }

    /** A codec's library without streams, frames and allocation. The blocks and levels are those of Apache's producer. */
    private record Codec(int blockBytes, Step compress, Step decompress) {
        private static final int WHOLE_BATCH = 1 << 20;
        private static final int DECOMPRESS_PASSES = 5;

        static Codec of(String name) {
            LZ4Factory lz4 = LZ4Factory.nativeInstance();
            return switch (name) {
                case "gzip" -> gzip(new Deflater(Deflater.DEFAULT_COMPRESSION, true), new Inflater(true));
                case "snappy" -> new Codec(
                        32 << 10,
                        (in, out) -> Snappy.compress(in, 0, in.length, out, 0),
                        (in, out) -> Snappy.uncompress(in, 0, in.length, out, 0));
                case "lz4" -> new Codec(64 << 10, lz4.fastCompressor()::compress, lz4.safeDecompressor()::decompress);
                case "zstd" -> zstd(new ZstdCompressCtx(), new ZstdDecompressCtx());
                default -> throw new IllegalArgumentException(name);
            };
        }

        private static Codec gzip(Deflater deflater, Inflater inflater) {
            Step compress = (in, out) -> {
                deflater.reset();
                deflater.setInput(in);
                deflater.finish();
                return deflater.deflate(out);
            };
            return new Codec(WHOLE_BATCH, compress, (in, out) -> {
                inflater.reset();
                inflater.setInput(in);
                return inflater.inflate(out);
            });
        }

        private static Codec zstd(ZstdCompressCtx compressor, ZstdDecompressCtx decompressor) {
            return new Codec(WHOLE_BATCH, (in, out) -> compressor.compress(out, in), (in, out) -> decompressor.decompress(out, in));
        }

        String time(int batchRecords, int records) throws Exception {
            List<byte[]> plain = new ArrayList<>();
            for (int first = 0; first < records; first += batchRecords) {
                ByteBuffer batch = batch("none", first, batchRecords, records).position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
                while (batch.hasRemaining()) {
                    byte[] block = new byte[Math.min(blockBytes, batch.remaining())];
                    batch.get(block);
                    plain.add(block);
                }
            }
            byte[] out = new byte[WHOLE_BATCH];
            List<byte[]> compressed = new ArrayList<>();
            for (byte[] block : plain) {
                compressed.add(Arrays.copyOf(out, compress.apply(block, out)));
            }
            return cpuNanos(compress, plain, out, 1) + " " + cpuNanos(decompress, compressed, out, DECOMPRESS_PASSES);
        }

        private static long cpuNanos(Step step, List<byte[]> blocks, byte[] out, int passes) throws Exception {
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (int i = 0; i < passes * blocks.size(); i++) {
                step.apply(blocks.get(i % blocks.size()), out);
            }
            return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / passes;
        }
    }

    /** Producers that take turns to send a batch to a random partition. A record's key is the time at which it was due. */
    private static final class Mixed {
        private static final String TOPIC = "mixed";
        private static final int PRODUCERS = 50;
        private static final int GROUPS = 3;
        private static final int BATCH_RECORDS = 50;
        private static final int BATCHES_PER_SECOND = 200;

        private final List<KafkaProducer<Long, byte[]>> producers = new ArrayList<>();
        private final BlockingQueue<Long> latencies = new LinkedBlockingQueue<>();
        private final Random random = new Random(0);

        Mixed(String[] settings) {
            Map<String, Object> config =
                    new HashMap<>(Map.of("compression.type", "lz4", "linger.ms", "5", "auto.offset.reset", "earliest"));
            for (String setting : settings) {
                String[] pair = setting.split("=", 2);
                config.put(pair[0], pair[1]);
            }
            for (int i = 0; i < PRODUCERS; i++) {
                producers.add(new KafkaProducer<>(config, new LongSerializer(), new ByteArraySerializer()));
            }
            for (int i = 0; i < GROUPS; i++) {
                config.put("group.id", "group-" + i);
                var consumer = new KafkaConsumer<>(config, new LongDeserializer(), new ByteArrayDeserializer());
                new Thread(() -> consume(consumer)).start();
            }
        }

        private void consume(KafkaConsumer<Long, byte[]> consumer) {
            consumer.subscribe(List.of(TOPIC));
            while (true) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> latencies.add((System.nanoTime() - record.key()) / 1000));
            }
        }

        String run(int records) throws InterruptedException {
            int partitions = producers.get(0).partitionsFor(TOPIC).size();
            long bytes = 0;
            long start = System.nanoTime();
            for (int batch = 0; batch < records / BATCH_RECORDS; batch++) {
                long due = start + batch * 1_000_000_000L / BATCHES_PER_SECOND;
                for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                }
                int partition = random.nextInt(partitions);
                for (int i = 0; i < BATCH_RECORDS; i++) {
                    var record = new ProducerRecord<>(TOPIC, partition, due, json(random));
                    bytes += Long.BYTES + record.value().length;
                    producers.get(batch % PRODUCERS).send(record, (metadata, failure) -> {
                        if (failure != null) {
                            fail(failure);
                        }
                    });
                }
            }
            // The benchmark limits the wait for a missing record.
            long[] all = new long[records * GROUPS];
            for (int i = 0; i < all.length; i++) {
                all[i] = latencies.take();
            }
            Arrays.sort(all);
            return bytes + " " + all[all.length / 2] + " " + all[(int) (all.length * 0.99)];
        }
    }
}
