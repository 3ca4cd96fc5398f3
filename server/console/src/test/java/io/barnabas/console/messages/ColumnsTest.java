package io.barnabas.console.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.FieldNames;
import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.Message.Field;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnsTest {
    /** The objects at an even depth are Protobuf messages, and the others are maps. */
    private record Names(boolean isMap) implements FieldNames {
        @Override
        public String inJson(String name) {
            return isMap ? name : name.replace("_id", "Id");
        }

        @Override
        public FieldNames inside(String name) {
            return new Names(!isMap);
        }
    }

    @Test
    void shouldAcceptTheDeclaredNamesOfProtobufFields() {
        String json = "{'orderId':1,'map':{'aId':2,'b c':[{'itemId':3}]}}".replace('\'', '"');
        DecodedField value = new DecodedField(Field.of(new byte[1]), json, true, "", new Names(false));

        List<String> cells = new Columns(DecodedField.undecoded(Field.of(null), ""), value, List.of())
                .cells(List.of("value.order_id", "value.orderId", "value.map.a_id", "value.map[\"b c\"][0].item_id"));

        assertEquals(List.of("1", "1", "", "3"), cells);
    }
}
