package io.barnabas.tools.topicbackup;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.common.NewerFormatException;
import io.barnabas.storage.log.epoch.EpochEntry;
import io.barnabas.tools.StoredForm;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The format of summaries, indexes and plans: JSON in gzip, whose checksum and length reveal damage. {@code zcat} shows it. */
final class GzipJson {
    /** Version 2 adds fields, which are null or 0 in version 1. Readers reject a field that they do not know. */
    private static final int VERSION = 2;

    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .disable(JsonParser.Feature.AUTO_CLOSE_SOURCE)
            .registerModule(StoredForm.of(
                    EpochEntry.class,
                    Epoch.class,
                    entry -> new Epoch(entry.epoch(), entry.startOffset()),
                    stored -> new EpochEntry(stored.epoch(), stored.startOffset())));

    private record Epoch(@JsonProperty("epoch") int epoch, @JsonProperty("startOffset") long startOffset) {}

    private GzipJson() {}

    /** Encodes the version of the format on the first line, and then the value. */
    static byte[] encode(Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write((VERSION + "\n").getBytes(StandardCharsets.US_ASCII));
            JSON.writeValue(out, value);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a value. With the type {@link Void}, it only checks the version and the checksum.
     *
     * @throws UnusableException if the bytes are not those of {@link #encode} for this type
     */
    static <T> T decode(String name, byte[] bytes, Class<T> type) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes));
                JsonParser parser = JSON.createParser(in)) {
            int version = parser.nextIntValue(0);
            if (version > VERSION) {
                // Only the checksum tells a newer version from a damaged digit.
                in.transferTo(OutputStream.nullOutputStream());
                throw new UnusableException(new NewerFormatException(name, version));
            }
            if (version < 1) {
                throw new UnusableException(name, "it does not begin with the version of its format");
            }
            parser.nextToken();
            T value = type == Void.class ? null : JSON.readValue(parser, type);
            // The checksum is verified only at the end of the stream.
            in.transferTo(OutputStream.nullOutputStream());
            return value;
        } catch (JsonProcessingException e) {
            throw new UnusableException(name, "it has unexpected content");
        } catch (IOException e) {
            throw new UnusableException(name, "it is cut off, or its checksum is wrong");
        }
    }
}
