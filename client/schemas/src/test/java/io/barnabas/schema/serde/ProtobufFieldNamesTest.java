package io.barnabas.schema.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.re2j.Pattern;
import io.barnabas.common.FieldFilter;
import io.barnabas.common.FieldFilter.Content;
import io.barnabas.common.FieldFilter.Outcome;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.filter.CelFilter;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ProtobufFieldNamesTest {
    private static final SchemaText SCHEMA = SchemaText.of(
            SchemaType.PROTOBUF,
            """
            syntax = "proto3";
            message Order {
              int32 order_id = 1; repeated Item line_items = 2; map<string, Item> by_name = 3;
              string vat_id = 4 [json_name = "tax"]; optional string gift_note = 5;
            }
            message Item { int32 unit_price = 1; }""");

    private record Sample(
            Content key, Content value, Map<String, String> headers, int partition, long offset, long timestampMs)
            implements FieldFilter.Fields {}

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
            value.order_id == 7 && value.orderId == 7 && value["order_id"] == 7 && has(value.order_id); MATCH
            value.line_items.exists(item, item.unit_price == 2) && value.lineItems[0].unit_price == 2; MATCH
            value.by_name.unitPrice.unit_price == 3 && value.vat_id == "PT" && value.tax == "PT"; MATCH
            size(value) == 4; MATCH
            has(value.gift_note); NO_MATCH
            has(value.by_name.unit_price); NO_MATCH
            """)
    void shouldLetAFilterUseBothNamesOfAField(String expression, Outcome expected) throws Exception {
        String json =
                "{'orderId': 7, 'lineItems': [{'unitPrice': 2}], 'byName': {'unitPrice': {'unitPrice': 3}}, 'tax': 'PT'}";
        byte[] data = SchemaPrefix.join(
                SchemaPrefix.prepend(7, new byte[1]), PlainJsonTest.store(SCHEMA, json.replace('\'', '"')));
        RecordJson decoder = new RecordJson((id, subject) -> SCHEMA, Map.of());
        Content value = new Content(decoder.apply("s", data), true, decoder.namesOf("s", data));

        assertEquals(
                expected, new CelFilter(expression, Pattern::compile).test(new Sample(null, value, Map.of(), 0, 0, 0)));
    }
}
