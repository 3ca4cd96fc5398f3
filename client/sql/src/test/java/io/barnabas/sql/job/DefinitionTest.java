package io.barnabas.sql.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefinitionTest {
    /** Jobs have such files. If this text must change, they cannot resume after an upgrade. */
    private static final String FIRST_VERSION =
            """
            {"plan": "LogicalSink", "topicIds": {"orders": "AAAAAAAAAAAAAAAAAAAAAQ"}, "formats": {
              "empty": null,
              "orders": {"kind": "PROTOBUF", "time": "MILLISECONDS", "timeDigits": 3,
                "row": "ROW<`a``b` MAP<VARCHAR(2147483647), ARRAY<DECIMAL(10, 2) NOT NULL>>, `c` ROW<>, `ts` BIGINT> NOT NULL",
                "schema": {"id": 0, "guid": "00000000-0000-0000-0000-000000000001"},
                "message": {"indexes": [0, 1], "finder": {"settings": {"protobuf.message.0.1": "Order.Payment"}}}}}}
            """;

    @Test
    void shouldReadAndWriteTheFileOfTheFirstVersion(@TempDir Path folder) throws IOException {
        // Given
        Files.writeString(folder.resolve("definition.json"), FIRST_VERSION);

        // When
        Definition definition = Definition.read(folder);
        definition.write(folder.resolve("job/1"));

        // Then
        assertEquals(
                List.of("a`b", "c", "ts"),
                definition.formats().get("orders").row().getFieldNames());
        ObjectMapper json = new ObjectMapper();
        assertEquals(
                json.readTree(FIRST_VERSION),
                json.readTree(folder.resolve("job/1/definition.json").toFile()));
    }
}
