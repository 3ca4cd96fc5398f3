package io.barnabas.sql.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.barnabas.sql.format.TopicFormat;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;

/**
 * The facts about an INSERT that must stay the same for its checkpoints to be valid. Later versions must read its
 * file, so its field names and the names of the enum constants in {@link TopicFormat} must stay.
 *
 * @param plan Flink's plan, which includes views and options, with the types of the columns and the time zone
 * @param formats the format of each topic, with null for an empty one. A later sample of the records could have other
 *     columns.
 * @param topicIds the id of each topic, by its name
 * @param isChecked whether the plan checks for overflow and matches columns by name. The first format version lacks it.
 */
record Definition(
        @JsonProperty("plan") String plan,
        @JsonProperty("formats") Map<String, TopicFormat> formats,
        @JsonProperty("topicIds") Map<String, String> topicIds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonProperty("isChecked") boolean isChecked) {
    private static final String FILE = "definition.json";
    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModule(new SimpleModule()
                    .addSerializer(RowType.class, new JsonSerializer<>() {
                        @Override
                        public void serialize(RowType row, JsonGenerator out, SerializerProvider provider)
                                throws IOException {
                            out.writeString(row.asSerializableString());
                        }
                    })
                    .addDeserializer(RowType.class, new JsonDeserializer<>() {
                        @Override
                        public RowType deserialize(JsonParser in, DeserializationContext context) throws IOException {
                            return (RowType) LogicalTypeParser.parse(in.getText(), Definition.class.getClassLoader());
                        }
                    }));

    /** Returns null if the folder has none. */
    static Definition read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return JSON.readValue(file.toFile(), Definition.class);
        } catch (IOException e) {
            throw new IOException("Cannot read " + file + ": " + e);
        }
    }

    /** Writes the file durably, with the folders of the INSERT and of the job. */
    void write(Path folder) throws IOException {
        Path next = Files.createDirectories(folder).resolve(FILE + ".new");
        JSON.writeValue(next.toFile(), this);
        flush(next);
        Files.move(next, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        flush(folder);
        flush(folder.resolve(".."));
        flush(folder.resolve("../.."));
    }

    private static void flush(Path path) throws IOException {
        if (File.separatorChar == '\\' && Files.isDirectory(path)) {
            // Windows has no operation for this.
            return;
        }
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
