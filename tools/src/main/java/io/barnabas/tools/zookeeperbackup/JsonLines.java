package io.barnabas.tools.zookeeperbackup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.common.NewerFormatException;
import io.barnabas.common.TextFiles;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.coordination.zookeeper.Znode.Permission;
import io.barnabas.storage.log.checkpoint.LeaderEpochCheckpoint.Line;
import io.barnabas.tools.StoredForm;
import io.barnabas.tools.TerseException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * The format of backups and inventories: one JSON object per line, in ASCII. The first line names the format, and the second is a header.
 * The last has the checksum of the others, so a file that is cut off or damaged is never used.
 *
 * @param kind the content, in one word
 * @param <H> the type of the header
 * @param <E> the type of the further lines
 */
record JsonLines<H, E>(String kind, Class<H> headerType, Class<E> entryType) {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .addModule(StoredForm.of(
                    Znode.class,
                    StoredZnode.class,
                    znode -> new StoredZnode(znode.path(), znode.data(), znode.acl(), znode.version()),
                    stored -> new Znode(stored.path(), stored.data(), stored.acl(), stored.version())))
            .addModule(StoredForm.of(
                    Permission.class,
                    StoredPermission.class,
                    entry -> new StoredPermission(entry.scheme(), entry.id(), entry.bits()),
                    stored -> new Permission(stored.scheme(), stored.id(), stored.bits())))
            .addModule(StoredForm.of(
                    Line.class,
                    StoredEpoch.class,
                    line -> new StoredEpoch(line.epoch(), line.startOffset()),
                    stored -> new Line(stored.epoch(), stored.startOffset())))
            .build();

    private record StoredZnode(
            @JsonProperty("path") String path,
            @JsonProperty("data") byte[] data,
            @JsonProperty("acl") List<Permission> acl,
            @JsonProperty("version") int version) {}

    private record StoredPermission(
            @JsonProperty("scheme") String scheme, @JsonProperty("id") String id, @JsonProperty("bits") int bits) {}

    private record StoredEpoch(@JsonProperty("epoch") int epoch, @JsonProperty("startOffset") long startOffset) {}

    void write(OutputStream out, H header, Collection<E> entries) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(out, new CRC32C());
        checked.write(line(format()));
        checked.write(line(JSON.writeValueAsString(header)));
        for (E entry : entries) {
            checked.write(line(JSON.writeValueAsString(entry)));
        }
        out.write(line(trailer(checked.getChecksum().getValue())));
        out.flush();
    }

    /**
     * Reads a file, and combines its header and its entries.
     *
     * @throws TerseException if the file has another format, or is damaged
     */
    <T> T read(Path file, BiFunction<H, List<E>, T> content) throws IOException {
        List<String> lines;
        // Windows PowerShell redirects a command's output into UTF-16.
        try (InputStream in = Files.newInputStream(file)) {
            lines = new BufferedReader(new InputStreamReader(TextFiles.withoutMark(in), ISO_8859_1))
                    .lines()
                    .toList();
        } catch (UncheckedIOException e) {
            throw new TerseException(file + " cannot be read, or is cut off: " + e.getCause());
        }
        if (lines.isEmpty()) {
            throw new TerseException(file + " is empty. The command that should have written it may have failed.");
        }
        Matcher newer = Pattern.compile(Pattern.quote(formatPrefix()) + "([2-9]|[1-9]\\d{1,8})[,}].*")
                .matcher(lines.get(0));
        if (newer.matches()) {
            throw new TerseException(new NewerFormatException(file, Long.parseLong(newer.group(1))).getMessage());
        }
        if (!lines.get(0).equals(format())) {
            throw new TerseException(file + " is no " + kind + " of this version of zookeeper-backup.sh.");
        }
        int last = lines.size() - 1;
        CRC32C checksum = new CRC32C();
        lines.subList(0, last).forEach(text -> checksum.update((text + "\n").getBytes(ISO_8859_1)));
        if (!lines.get(last).equals(trailer(checksum.getValue()))) {
            throw new TerseException(file + " is cut off or damaged: its checksum is wrong. Use another " + kind + ".");
        }
        List<E> entries = new ArrayList<>();
        for (String text : lines.subList(2, last)) {
            entries.add(JSON.readValue(text, entryType));
        }
        return content.apply(JSON.readValue(lines.get(1), headerType), entries);
    }

    /** Encodes one object, for a znode. */
    static byte[] encode(Object value) {
        try {
            return JSON.writeValueAsBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static <T> T decode(byte[] data, Class<T> type) {
        try {
            return JSON.readValue(data, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String format() {
        return formatPrefix() + "1}";
    }

    private String formatPrefix() {
        return "{\"format\":\"barnabas-" + kind + "\",\"version\":";
    }

    private static String trailer(long checksum) {
        return "{\"crc32c\":" + checksum + "}";
    }

    private static byte[] line(String text) {
        return (text + "\n").getBytes(US_ASCII);
    }
}
