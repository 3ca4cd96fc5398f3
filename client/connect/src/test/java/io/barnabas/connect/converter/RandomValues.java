package io.barnabas.connect.converter;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * The values of the converters' property-based tests, with many at the edges of their types. {@code -Dseed=N} gives
 * others.
 */
public final class RandomValues {
    private static final long SEED = Long.getLong("seed", 1);
    /** Most look like values of another type. */
    private static final List<String> TEXTS = List.of(
            "", "007", "7", "1e999", "NaN", "true", "null", "1.10", "{\"a\":1}", "AA==", "é😀\0\n\"\\", "\uFFFD");

    private final Random random = new Random(SEED);
    private int names;

    /** Runs a check many times, and names the seed if it fails. */
    public static void repeat(int times, Executable check) {
        for (int i = 0; i < times; i++) {
            assertDoesNotThrow(check, "Case " + i + " of -Dseed=" + SEED);
        }
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /** Up to three values. */
    public <T> List<T> some(Supplier<T> values) {
        return Stream.generate(values).limit(below(4)).toList();
    }

    /** A name that has not been used. */
    public String name() {
        return "n" + names++;
    }

    public String text() {
        return oneOf(TEXTS);
    }

    public byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }

    /** A number with a sign that fits so many bits. */
    public long whole(int bits) {
        long number = oneIn(4) ? oneOf(List.of(Long.MIN_VALUE, Long.MAX_VALUE, 0L, -1L)) : random.nextLong();
        return number >> (Long.SIZE - (oneIn(2) ? bits : 1 + below(bits)));
    }

    public BigDecimal decimal(int maxBytes, int scale) {
        return new BigDecimal(new BigInteger(bytes(1 + below(maxBytes))), scale);
    }

    /** Any double, also one that is not finite. */
    public double anyDouble() {
        return switch (below(4)) {
            case 0 ->
                oneOf(List.of(
                        -0.0,
                        1.5,
                        1.0 / 300,
                        Double.parseDouble("2e23"),
                        0x1p-44,
                        Double.MIN_VALUE,
                        Double.MAX_VALUE,
                        Double.NaN));
            case 1 -> Math.scalb(1.0, below(2100) - 1074);
            case 2 -> random.nextDouble();
            default -> Double.longBitsToDouble(random.nextLong());
        };
    }

    public float anyFloat() {
        return oneIn(2) ? (float) anyDouble() : Float.intBitsToFloat(random.nextInt());
    }

    /** The fraction of a second, with 0, 3, 6 or 9 digits. */
    public int nanos() {
        int nanos = below(1_000_000_000);
        return nanos - nanos % oneOf(List.of(1, 1_000, 1_000_000, 1_000_000_000));
    }
}
