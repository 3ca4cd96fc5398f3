package io.barnabas.sql.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.sql.connector.ConnectorSettings;
import io.barnabas.sql.format.Registry;
import io.barnabas.sql.format.TopicFormat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.catalog.CatalogTable;
import org.apache.flink.table.catalog.Column;
import org.apache.flink.table.catalog.ObjectPath;
import org.apache.flink.table.catalog.ResolvedCatalogTable;
import org.apache.flink.table.catalog.ResolvedSchema;
import org.apache.flink.table.catalog.exceptions.CatalogException;
import org.apache.flink.table.catalog.exceptions.TableAlreadyExistException;
import org.apache.flink.table.catalog.exceptions.TableNotExistException;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.junit.jupiter.api.Test;

class TopicCatalogTest {
    private final FakeTopics topics = new FakeTopics();
    private final TopicCatalog catalog = new TopicCatalog(
            topics,
            new ConnectorSettings(
                    Map.of(),
                    new Registry(Map.of("schema.registry.url", "http://127.0.0.1:1"), Duration.ZERO, false),
                    ConnectorSettings.Start.BEGINNING,
                    false,
                    false,
                    Duration.ZERO,
                    null),
            Duration.ofSeconds(90));

    private static ObjectPath path(String topic) {
        return new ObjectPath(TopicCatalog.DATABASE, topic);
    }

    private String schema(String topic) throws TableNotExistException {
        Schema schema = catalog.getTable(path(topic)).getUnresolvedSchema();
        return schema.toString();
    }

    @Test
    void shouldListTopicsButNotThoseOfTheSystem() throws Exception {
        // Given
        topics.add("clicks", "{}");
        topics.add("my-topic.v1", "{}");
        topics.add("__consumer_offsets", "x");

        // Then
        assertEquals(List.of("clicks", "my-topic.v1"), catalog.listTables(TopicCatalog.DATABASE));
        assertTrue(catalog.tableExists(path("my-topic.v1")));
        assertFalse(catalog.tableExists(path("other")));
        assertThrows(TableNotExistException.class, () -> catalog.getTable(path("other")));
    }

    @Test
    void shouldUseTheTimeOfTheRecordUnlessTheDataHasOne() throws Exception {
        // Given
        topics.add("without", "{\"a\": 1}");
        topics.add("with", "{\"ts\": 1767225600000}");
        topics.add("other", "{\"ts\": \"no time\"}");

        // Then
        String delay = " - INTERVAL '0 00:01:30' DAY TO SECOND";
        assertTrue(schema("without").contains("`ts` METADATA FROM 'time' VIRTUAL"), schema("without"));
        assertTrue(schema("without").contains("WATERMARK FOR `ts` AS [`ts`" + delay), schema("without"));
        assertTrue(schema("with").contains("`ts` TIMESTAMP_LTZ(3)"), schema("with"));
        assertTrue(schema("other").contains("`ts` STRING"), schema("other"));
        assertTrue(schema("other").contains("WATERMARK FOR `_timestamp` AS [`_timestamp`" + delay), schema("other"));
    }

    @Test
    void shouldKeepTheColumnsUntilTheNextStatement() throws Exception {
        // Given
        topics.add("clicks", "{\"a\": 1}");
        String before = schema("clicks");
        topics.add("clicks", "{\"b\": 1}");

        // Then
        assertEquals(before, schema("clicks"));
        assertEquals(List.of("clicks"), topics.sampled);

        // When
        catalog.refresh();

        // Then
        assertTrue(schema("clicks").contains("`b` BIGINT"), schema("clicks"));
    }

    @Test
    void shouldGiveColumnsToANewTopic() throws Exception {
        // When
        catalog.declare("totals", RowType.of(new LogicalType[] {new BigIntType()}, new String[] {"total"}), false);

        // Then
        assertEquals(Set.of("totals"), topics.names());
        assertTrue(catalog.hasColumns("totals"));
        assertTrue(schema("totals").contains("`total` BIGINT"), schema("totals"));
    }

    private void createPrices(Map<String, String> options, Column column) throws Exception {
        CatalogTable table = CatalogTable.newBuilder()
                .schema(Schema.derived())
                .options(options)
                .build();
        catalog.createTable(path("prices"), new ResolvedCatalogTable(table, ResolvedSchema.of(column)), false);
    }

    @Test
    void shouldDeclareTheColumnsOfATopicWithRecords() throws Exception {
        // Given
        topics.add("prices", "{\"price\": 10}");
        Column price = Column.physical("price", DataTypes.DECIMAL(10, 2));

        // When
        createPrices(Map.of(), price);

        // Then
        assertTrue(schema("prices").contains("`price` DECIMAL(10, 2)"), schema("prices"));
        assertThrows(TableAlreadyExistException.class, () -> createPrices(Map.of(), price));
    }

    @Test
    void shouldKeepDeclaredColumnsWhenRecordsArrive() throws Exception {
        // Given
        createPrices(Map.of(), Column.physical("price", DataTypes.DOUBLE()));

        // When
        topics.add("prices", "{\"price\": 10}");
        catalog.refresh();

        // Then
        assertTrue(schema("prices").contains("`price` DOUBLE"), schema("prices"));
    }

    @Test
    void shouldRestoreTheFormatOfADeclaredTopicThatRetentionHasEmptied() throws Exception {
        // Given: the format has a ts that the declaration leaves out
        topics.add("prices", "{\"price\": 10, \"ts\": 1767225600000}");
        createPrices(Map.of(), Column.physical("price", DataTypes.DOUBLE()));
        assertTrue(catalog.hasColumns("prices"));
        Map<String, TopicFormat> first = catalog.formats();

        // When
        topics.values.get("prices").clear();
        catalog.refresh();
        catalog.restoreFormats(first);

        // Then
        assertEquals(first, catalog.formats());
    }

    @Test
    void shouldRefuseADeclarationThatWouldHaveNoEffect() {
        // Given
        topics.add("prices", "{\"price\": 10}");

        // Then
        assertThrows(
                CatalogException.class,
                () -> createPrices(Map.of("format", "avro"), Column.physical("price", DataTypes.DOUBLE())));
        assertThrows(
                CatalogException.class,
                () -> createPrices(Map.of(), Column.metadata("at", DataTypes.BIGINT(), "_offset", true)));
    }

    @Test
    void shouldNotDeleteTopics() {
        // Given
        topics.add("clicks", "{}");

        // Then
        assertThrows(CatalogException.class, () -> catalog.dropTable(path("clicks"), false));
    }

    @Test
    void shouldCutTheTimeOnlyForWindows() throws Exception {
        // Given
        topics.add("fine", "{\"ts\": 1767225600123456}");

        // Then
        assertTrue(schema("fine").contains("`ts` TIMESTAMP_LTZ(6)"), schema("fine"));
        assertEquals(Set.of(), catalog.cutTimes());

        // When
        catalog.setForWindows(true);

        // Then
        assertTrue(schema("fine").contains("`ts` TIMESTAMP_LTZ(3)"), schema("fine"));
        assertTrue(schema("fine").contains("WATERMARK FOR `ts`"), schema("fine"));
        assertEquals(Set.of("fine"), catalog.cutTimes());
    }
}
