package io.barnabas.tests.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.common.protocol.UnsupportedVersionException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Feeds malformed input to every message class and version. Only {@link SchemaException} may be thrown. Allocations must depend
 * on the actual size of the input, not on the lengths that it declares.
 */
@Tag("slow")
class HostileInputTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = Integer.getInteger("barnabas.rounds", 4);
    private static final long MAX_ALLOCATED_BYTES = 16L << 20;
    /** The most heap that a message may use per byte of input. A list of empty structs comes closest. */
    private static final int MAX_HEAP_PER_BYTE = 64;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final byte[][] HUGE = {
        HexFormat.of().parseHex("7fffffff"),
        HexFormat.of().parseHex("80000000"),
        HexFormat.of().parseHex("fffffffe"),
        HexFormat.of().parseHex("7fff"),
        HexFormat.of().parseHex("ffffffff0f"),
        HexFormat.of().parseHex("8080808008"),
        HexFormat.of().parseHex("ffffffff07"),
        HexFormat.of().parseHex("ffffffffffff"),
    };

    /** A count of 131,071 elements in several encodings and positions. Leading zeroes are read as empty strings or similar. */
    private static final String[] STARTS = {"", "0001fffe", "808008", "00808008", "0000808008", "00000000808008"};

    static List<Class<?>> messages() {
        System.out.println("HostileInputTest: -Dseed=" + SEED);
        Stream<Class<?>> ofPrivateApis = Stream.of(ApiKeys.values())
                .filter(api -> api.isPrivate() && !Release.IS_KAFKA_4)
                .flatMap(api -> Stream.of(ApiMessages.newRequest(api), ApiMessages.newResponse(api)))
                .map(Object::getClass);
        return Stream.concat(OurMessages.all().stream(), ofPrivateApis).toList();
    }

    @ParameterizedTest
    @MethodSource("messages")
    void shouldRefuseSpoiltMessagesInBoundedMemory(Class<?> type) {
        ApiMessage sample = OurMessages.create(type);
        for (short version = sample.lowestSupportedVersion(); version <= sample.highestSupportedVersion(); version++) {
            for (int round = 0; round < ROUNDS; round++) {
                long seed = SEED + round;
                spoil(type, version, valid(type, version, new RandomMessages(seed)), seed);
            }
        }
    }

    private static byte[] valid(Class<?> type, short version, RandomMessages random) {
        if (Release.defines(type.getSimpleName()) && version <= Release.newestVersion(OurMessages.create(type))) {
            return OurMessages.write(
                    random.fill(OurMessages.create(type), KafkaMessages.schema(type, version)), version);
        }
        try {
            return OurMessages.write(random.fillAnything(OurMessages.create(type)), version);
        } catch (UnsupportedVersionException hasNewerField) {
            return valid(type, version, random);
        }
    }

    private static void spoil(Class<?> type, short version, byte[] valid, long seed) {
        Random random = new Random(seed);
        int step = 1 + valid.length / 60;
        for (int at = 0; at < valid.length; at += 1 + random.nextInt(step)) {
            boolean cutWasRefused = read(type, version, Arrays.copyOf(valid, at), seed);
            if (!cutWasRefused) {
                fail(what(type, version, seed) + " was read though it was cut at " + at);
            }
            byte[] flipped = valid.clone();
            flipped[at] ^= (byte) (1 << random.nextInt(8));
            read(type, version, flipped, seed);
            byte[] huge = HUGE[random.nextInt(HUGE.length)];
            byte[] overwritten = Arrays.copyOf(valid, Math.max(valid.length, at + huge.length));
            System.arraycopy(huge, 0, overwritten, at, huge.length);
            read(type, version, overwritten, seed);
        }
    }

    /** Returns whether the bytes are rejected. They may be a valid message by chance. Any other exception fails the test. */
    private static boolean read(Class<?> type, short version, byte[] bytes, long seed) {
        MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(bytes));
        ApiMessage message = OurMessages.create(type);
        boolean refused = false;
        long before = THREADS.getCurrentThreadAllocatedBytes();
        try {
            message.read(reader, version);
        } catch (SchemaException e) {
            refused = true;
        } catch (RuntimeException | Error e) {
            fail(what(type, version, seed) + " " + HexFormat.of().formatHex(bytes), e);
        }
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        assertTrue(
                allocated < MAX_ALLOCATED_BYTES,
                () -> what(type, version, seed) + " took " + allocated + " bytes for " + bytes.length);
        return refused;
    }

    private static String what(Class<?> type, short version, long seed) {
        return type.getSimpleName() + " v" + version + " -Dseed=" + seed;
    }

    @ParameterizedTest
    @MethodSource("messages")
    void shouldTakeASmallMultipleOfMonotonousInput(Class<?> type) {
        readMonotonous(type, OurMessages.create(type).highestSupportedVersion());
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("messages")
    void shouldTakeASmallMultipleOfMonotonousInputInOlderVersions(Class<?> type) {
        ApiMessage sample = OurMessages.create(type);
        for (short version = sample.lowestSupportedVersion(); version < sample.highestSupportedVersion(); version++) {
            readMonotonous(type, version);
        }
    }

    private static void readMonotonous(Class<?> type, short version) {
        byte[] bytes = new byte[1 << 18];
        for (int fill : new int[] {0, 1, 2, 0x7f, 0xff}) {
            for (String start : STARTS) {
                Arrays.fill(bytes, (byte) fill);
                byte[] head = HexFormat.of().parseHex(start);
                System.arraycopy(head, 0, bytes, 0, head.length);
                multiple(type, version, bytes);
            }
        }
    }

    private static void multiple(Class<?> type, short version, byte[] bytes) {
        MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(bytes));
        ApiMessage message = OurMessages.create(type);
        long before = THREADS.getCurrentThreadAllocatedBytes();
        try {
            message.read(reader, version);
        } catch (SchemaException e) {
            // A rejection is acceptable too.
        }
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        assertTrue(
                allocated < (long) MAX_HEAP_PER_BYTE * bytes.length,
                () -> what(type, version, 0) + " took " + allocated + " bytes for " + bytes.length + " x " + bytes[99]);
    }

    @Test
    void shouldRefuseTwentyMillionTaggedFieldsInAHeader() {
        // Given
        int count = 20_000_000;
        ByteBuf buffer = Unpooled.buffer(2 * count + 64);
        MessageWriter writer = new MessageWriter(buffer);
        writer.writeShort(ApiKeys.METADATA.id);
        writer.writeShort(ApiKeys.METADATA.latestVersion());
        writer.writeInt(7);
        writer.writeString("clientId", "x", false, true);
        writer.writeUnsignedVarint(count);
        for (int i = 0; i < count; i++) {
            buffer.writeShort(0x0100);
        }
        // Loads the classes, which allocates too.
        assertThrows(SchemaException.class, () -> RequestHeader.read(new MessageReader(buffer.duplicate())));
        long before = THREADS.getCurrentThreadAllocatedBytes();

        // When
        SchemaException refused =
                assertThrows(SchemaException.class, () -> RequestHeader.read(new MessageReader(buffer)));

        // Then
        assertTrue(THREADS.getCurrentThreadAllocatedBytes() - before < MAX_ALLOCATED_BYTES / 16);
        assertEquals("RequestHeader claims 20000000 tagged fields, but may have 1000", refused.getMessage());
    }

    @Test
    void shouldRefuseALongRequestOfNothing() {
        // Given
        int count = 40_000_000;
        ByteBuf buffer = Unpooled.buffer(2 * count + 64);
        new MessageWriter(buffer).writeUnsignedVarint(count + 1);
        for (int i = 0; i < count; i++) {
            buffer.writeShort(0x0100);
        }
        MessageReader reader = new MessageReader(buffer);
        long before = THREADS.getCurrentThreadAllocatedBytes();

        // When
        SchemaException refused = assertThrows(SchemaException.class, () -> new MetadataRequestData(reader, (short) 9));

        // Then
        assertTrue(THREADS.getCurrentThreadAllocatedBytes() - before < MAX_ALLOCATED_BYTES / 16);
        assertEquals(
                "MetadataRequestData.topics claims 40000000 elements, more than a message of this size may have",
                refused.getMessage());
    }

    @Test
    void shouldSayWhichFieldClaimedHowMuchAndWhatRemained() {
        // Given
        byte[] bytes = HexFormat.of().parseHex("7fffffff" + "0000");

        // When
        SchemaException refused = assertThrows(
                SchemaException.class,
                () -> new MetadataRequestData(new MessageReader(Unpooled.wrappedBuffer(bytes)), (short) 1));

        // Then
        assertEquals(
                "MetadataRequestData.topics claims 2147483647 elements of at least 2 bytes, but only 2 bytes remain",
                refused.getMessage());
    }
}
