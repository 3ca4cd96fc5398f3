package io.barnabas.common.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Quantities;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.Schemas.Decoded;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The formats that a user can choose for keys and values. Numbers are big-endian and signed, as in Kafka's serializers. */
public enum FieldFormat {
    AUTOMATIC("", "Automatic", 0),
    TEXT("text", "Text", 0),
    JSON("json", "JSON", 0),
    REGISTRY("registry", "Schema registry", 0),
    SHORT("int16", "Short (16 bits)", Short.BYTES),
    INTEGER("int32", "Integer (32 bits)", Integer.BYTES),
    LONG("int64", "Long (64 bits)", Long.BYTES),
    DOUBLE("double", "Double", Double.BYTES),
    BINARY_UUID("uuid", "UUID (16 bytes)", 2 * Long.BYTES),
    HEX("hex", "Hex", 0);

    private static final int PROBLEM_LENGTH = 300;

    private final String parameter;
    private final String title;
    private final int sizeBytes;

    FieldFormat(String parameter, String title, int sizeBytes) {
        this.parameter = parameter;
        this.title = title;
        this.sizeBytes = sizeBytes;
    }

    /** @throws IllegalArgumentException with a sentence for the user if there is no such format */
    public static FieldFormat of(String parameter) {
        return Stream.of(values())
                .filter(format -> format.parameter.equals(parameter))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no format " + parameter + "."));
    }

    /** Its name in addresses and forms. */
    public String parameter() {
        return parameter;
    }

    public String title() {
        return title;
    }

    /** The size of every value; 0 if it varies. */
    public int sizeBytes() {
        return sizeBytes;
    }

    public boolean usesSchemas() {
        return this == AUTOMATIC || this == REGISTRY;
    }

    /** Whether the bytes seem to name schema 0, as every small Long does. Registries count from 1. */
    public static boolean namesSchemaZero(byte[] bytes) {
        return SchemaId.of(0).equals(SchemaId.read(ByteBuffer.wrap(bytes)));
    }

    /**
     * Converts a user's input to bytes, without a schema.
     *
     * @throws IllegalArgumentException with a sentence for the user if the text does not fit
     */
    public byte[] encode(String text) {
        ByteBuffer out = ByteBuffer.allocate(sizeBytes);
        String stripped = text.strip();
        try {
            return switch (this) {
                case AUTOMATIC, TEXT, REGISTRY -> text.getBytes(UTF_8);
                case JSON -> {
                    require(JsonFields.compact(text) != null);
                    yield text.getBytes(UTF_8);
                }
                case SHORT -> out.putShort(Short.parseShort(stripped)).array();
                case INTEGER -> out.putInt(Integer.parseInt(stripped)).array();
                case LONG -> out.putLong(Long.parseLong(stripped)).array();
                case DOUBLE -> {
                    double number = Double.parseDouble(stripped);
                    require(!Double.isInfinite(number) || stripped.endsWith("Infinity"));
                    yield out.putDouble(number).array();
                }
                case BINARY_UUID -> {
                    byte[] bytes = HexFormat.of().parseHex(stripped.replace("-", ""));
                    require(bytes.length == sizeBytes);
                    yield bytes;
                }
                case HEX -> HexFormat.of().parseHex(text.replaceAll("\\s", ""));
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"" + shortened(text) + "\" does not fit the format " + title + ".", e);
        }
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= PROBLEM_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, PROBLEM_LENGTH)) + "...";
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException();
        }
    }

    /** Converts the result of {@link #encode} back to text. */
    public String decode(byte[] bytes) {
        return decode(Field.of(bytes), new byte[0], (header, data) -> null).text();
    }

    /**
     * @param schemaHeader the record header that names the field's schema; empty if there is none
     * @param schemas decodes a header and data as {@link Schemas} does
     */
    public DecodedField decode(Field field, byte[] schemaHeader, BiFunction<byte[], byte[], Decoded> schemas) {
        if (field.size() < 0) {
            return DecodedField.undecoded(field, "");
        } else if (sizeBytes > 0 && field.size() != sizeBytes) {
            return DecodedField.undecoded(field, Quantities.bytes(field.size()) + ", the wrong size for " + title);
        }
        ByteBuffer in = ByteBuffer.wrap(field.bytes());
        return switch (this) {
            case AUTOMATIC, REGISTRY -> withSchema(field, schemaHeader, schemas);
            case TEXT ->
                new DecodedField(
                        field,
                        new String(field.bytes(), UTF_8),
                        false,
                        field.text() == null ? "has bytes that are not text" : "");
            case JSON -> json(field);
            case SHORT -> number(field, in.getShort());
            case INTEGER -> number(field, in.getInt());
            case LONG -> number(field, in.getLong());
            case DOUBLE -> number(field, in.getDouble());
            case BINARY_UUID -> new DecodedField(field, new UUID(in.getLong(), in.getLong()).toString(), false, "");
            case HEX -> new DecodedField(field, HexFormat.of().formatHex(field.bytes()), false, "");
        };
    }

    private static DecodedField number(Field field, Number number) {
        return new DecodedField(field, number.toString(), true, "");
    }

    private static DecodedField json(Field field) {
        String text = field.text();
        return text != null && (field.isCut() || JsonFields.compact(text) != null)
                ? new DecodedField(field, text, !field.isCut(), "")
                : DecodedField.undecoded(field, "not JSON");
    }

    private DecodedField withSchema(Field field, byte[] header, BiFunction<byte[], byte[], Decoded> schemas) {
        boolean isGuess = this == AUTOMATIC && header.length == 0;
        Decoded decoded = field.isCut() || (isGuess && namesSchemaZero(field.bytes()))
                ? null
                : schemas.apply(header, field.bytes());
        if (decoded != null && decoded.json() != null) {
            return new DecodedField(field, decoded.json(), true, "schema " + decoded.schemaId(), decoded.names());
        } else if (decoded != null) {
            return DecodedField.undecoded(
                    field,
                    (isGuess && field.size() == Long.BYTES ? "perhaps a Long, or schema " : "schema ")
                            + decoded.schemaId() + ": "
                            + shortened(String.valueOf(decoded.problem())));
        } else if (this == REGISTRY) {
            return DecodedField.undecoded(field, field.isCut() ? "" : "no schema");
        }
        if (field.size() == Long.BYTES && namesSchemaZero(field.bytes())) {
            return DecodedField.undecoded(field, "perhaps a Long");
        }
        String text = field.text();
        // Only objects and arrays are parsed, so that key == "42" finds the key 42.
        return new DecodedField(
                field, text, text != null && !field.isCut() && JsonFields.beginsLikeObjectOrArray(text), "");
    }
}
