package io.barnabas.tools.erase;

import static io.barnabas.common.Quantities.count;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.Choices;
import io.barnabas.cli.UsageException;
import io.barnabas.common.TextFiles;
import io.barnabas.common.record.KeyHashes;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads the keys to erase. It refuses input that may have been changed on its way: the brokers would erase another key, and confirm the
 * erasure. No message contains a key.
 */
final class RecordKeys {
    private static final int MAX_FILE_BYTES = 32 << 20;

    /**
     * A key to erase.
     *
     * @param place where the user has first given it, such as "Line 3" or "Key 1"
     * @param position the number in {@code place}
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Key(String place, int position, byte[] bytes) {}

    private RecordKeys() {}

    /**
     * Returns 1 to {@link KeyHashes#MAX_KEYS} distinct keys.
     *
     * @param arguments the keys on the command line, or null to read the file
     */
    static List<Key> read(List<String> arguments, String file, String format, InputStream standardInput)
            throws IOException {
        Function<String, byte[]> decoder =
                switch (format) {
                    case "text" -> text -> text.getBytes(UTF_8);
                    case "base64" -> Base64.getDecoder()::decode;
                    case "hex" -> HexFormat.of()::parseHex;
                    default -> throw new UsageException("--key-format is text, base64 or hex");
                };
        List<String> texts = arguments != null ? checked(arguments) : lines(file, standardInput);
        Map<ByteBuffer, Key> keys = new LinkedHashMap<>();
        for (int i = 0; i < texts.size(); i++) {
            String place = (arguments != null ? "Key " : "Line ") + (i + 1);
            try {
                if (!texts.get(i).isEmpty()) {
                    byte[] key = decoder.apply(texts.get(i));
                    keys.putIfAbsent(ByteBuffer.wrap(key), new Key(place, i + 1, key));
                }
            } catch (IllegalArgumentException e) {
                throw new TerseException(place + " is not valid " + format + ".");
            }
            if (keys.size() > KeyHashes.MAX_KEYS) {
                throw new TerseException(
                        "A request has at most " + count(KeyHashes.MAX_KEYS, "key") + ".", "split the file.");
            }
        }
        if (keys.isEmpty()) {
            throw new TerseException("The input has no keys.");
        }
        return List.copyOf(keys.values());
    }

    private static List<String> checked(List<String> arguments) {
        for (String key : arguments) {
            if (key.isEmpty()) {
                throw new UsageException("--key must not be empty");
            }
            // The JVM replaces bytes that the locale lacks. The parser turns those and dashes at the start into
            // hyphens.
            if (key.startsWith("-") || key.contains("\uFFFD")) {
                throw new UsageException(
                        "A --key starts with a dash, or has characters that this locale cannot read",
                        "--key-file takes any key.");
            }
        }
        return arguments;
    }

    private static List<String> lines(String file, InputStream standardInput) throws IOException {
        try (InputStream in = file.equals("-") ? standardInput : Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new TerseException(
                        "The keys take more than " + (MAX_FILE_BYTES >> 20) + " MiB.", "split the file.");
            }
            return TextFiles.decode(file, bytes, UTF_8).lines().toList();
        } catch (TextFiles.InvalidTextException e) {
            throw new TerseException(
                    "The keys are not text: " + e.getReason(), "write binary keys in base64 or hex: see --key-format.");
        }
    }

    static final class Formats extends Choices {
        Formats() {
            super("text", "base64", "hex");
        }
    }
}
