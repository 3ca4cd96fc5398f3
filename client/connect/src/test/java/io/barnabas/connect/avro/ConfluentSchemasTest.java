package io.barnabas.connect.avro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

/** The schemas that Confluent's converter derives. In the texts, ' stands for " and ~ for Confluent's namespace. */
class ConfluentSchemasTest {
    private static final String NAMESPACE = "io.confluent.connect.avro";

    private static ConverterOptions options(String... enabled) {
        Map<String, String> settings = new HashMap<>();
        List.of(enabled).forEach(name -> settings.put(name, "true"));
        return ConverterOptions.of(settings);
    }

    private static String avro(Schema schema, String... enabled) {
        return AvroSchemas.convert(schema, options(enabled))
                .toString()
                .replace('"', '\'')
                .replace(NAMESPACE, "~");
    }

    private static Schema connect(String avro, String... enabled) {
        String text = avro.replace('\'', '"').replace("~", NAMESPACE);
        return ConnectSchemas.convert(new org.apache.avro.Schema.Parser().parse(text), null, options(enabled));
    }

    private static String record(String fields) {
        return "{'type':'record','name':'R','fields':[" + fields + "]}";
    }

    private static List<String> names(Schema struct) {
        return struct.fields().stream().map(Field::name).toList();
    }

    @Test
    void shouldNumberUnnamedStructsFromTheOutsideAndReuseEqualOnes() {
        Schema empty = SchemaBuilder.struct().build();
        Schema schema = SchemaBuilder.struct()
                .field("a", SchemaBuilder.struct().field("b", empty).build())
                .field("c", SchemaBuilder.struct().optional().build())
                .build();

        assertEquals(
                "{'type':'record','name':'ConnectDefault','namespace':'~','fields':["
                        + "{'name':'a','type':{'type':'record','name':'ConnectDefault2','fields':["
                        + "{'name':'b','type':{'type':'record','name':'ConnectDefault3','fields':[]}}]}},"
                        + "{'name':'c','type':['null','ConnectDefault3'],'default':null}]}",
                avro(schema));
    }

    @Test
    void shouldScrubNamesAfterUrlEncoding() {
        Schema schema = SchemaBuilder.struct()
                .name("my-db.2x.A b")
                .field("1st", Schema.INT32_SCHEMA)
                .field("a.b$", Schema.INT32_SCHEMA)
                .build();

        assertEquals(
                "{'type':'record','name':'A_b','namespace':'my_db.x2x','fields':[{'name':'x1st','type':'int'},"
                        + "{'name':'a_b_24','type':'int'}],'connect.name':'my-db.2x.A b'}",
                avro(schema, "scrub.invalid.names"));
    }

    @Test
    void shouldAcceptAnyNamespaceButOnlyValidNames() {
        assertEquals(
                "{'type':'record','name':'R','namespace':'my-db','fields':[],'connect.name':'my-db.R'}",
                avro(SchemaBuilder.struct().name("my-db.R").build()));
        assertThrows(
                DataException.class,
                () -> avro(SchemaBuilder.struct().name("db.my-R").build()));
    }

    @Test
    void shouldWriteDocsAndDefaultsAsProperties() {
        Schema schema = SchemaBuilder.struct()
                .field("a", SchemaBuilder.int8().doc("d").defaultValue((byte) 1).build())
                .field("b", SchemaBuilder.bytes().defaultValue(new byte[] {65}).build())
                .build();

        assertEquals(
                "{'type':'record','name':'ConnectDefault','namespace':'~','fields':[{'name':'a','type':{'type':'int',"
                        + "'connect.doc':'d','connect.default':1,'connect.type':'int8'},'default':1},"
                        + "{'name':'b','type':{'type':'bytes','connect.default':'A'},'default':'A'}]}",
                avro(schema));
    }

    @Test
    void shouldNameTheEntriesOfAMapAfterTheMap() {
        Schema schema = SchemaBuilder.map(Schema.OPTIONAL_STRING_SCHEMA, Schema.INT32_SCHEMA)
                .name("n.M")
                .build();

        assertEquals(
                "{'type':'array','items':{'type':'record','name':'M','namespace':'n','fields':["
                        + "{'name':'key','type':['null','string'],'default':null},{'name':'value','type':'int'}],"
                        + "'connect.internal.type':'MapEntry'},'connect.name':'n.M'}",
                avro(schema));
        assertEquals(schema, connect(avro(schema)));
        assertEquals("{'type':'map','values':'int','connect.name':'n.M'}", avro(schema, "allow.optional.map.keys"));
    }

    @Test
    void shouldNameTheMembersOfUnionsInFullOnlyIfEnhancedOrAmbiguous() {
        String union = "['int',{'type':'record','name':'n.A','fields':[]},{'type':'fixed','name':'m.A','size':1}]";

        assertEquals(List.of("int", "A", "m.A"), names(connect(union)));
        assertEquals(List.of("int", "n.A", "m.A"), names(connect(union, "enhanced.avro.schema.support")));
    }

    @Test
    void shouldKeepEnumsOnlyIfEnhanced() {
        Schema schema = connect("{'type':'enum','name':'n.E','symbols':['B','A'],'default':'A'}");
        String properties =
                "'connect.parameters':{'~.enum.default.E':'A','~.Enum':'n.E','~.Enum.B':'B','~.Enum.A':'A'},"
                        + "'connect.name':'n.E'}";

        assertEquals("{'type':'string'," + properties, avro(schema));
        assertEquals(
                "{'type':'enum','name':'E','namespace':'n','symbols':['B','A'],'default':'A'," + properties,
                avro(schema, "enhanced.avro.schema.support"));
    }

    @Test
    void shouldKeepDocsAndDefaultsOfFieldsThroughConnect() {
        Schema schema = connect(record("{'name':'a','type':'int','doc':'d','default':1}"));

        assertNull(schema.field("a").schema().doc());
        assertEquals(
                "{'type':'record','name':'R','fields':[{'name':'a','type':'int','doc':'d','default':1}],"
                        + "'connect.parameters':{'~.field.doc.a':'d'},'connect.name':'R'}",
                avro(schema));
    }

    @Test
    void shouldLeaveOutTheDefaultOfANullableField() {
        Schema schema = connect(record("{'name':'a','type':['int','null'],'default':1}"));

        assertEquals(Schema.OPTIONAL_INT32_SCHEMA, schema.field("a").schema());
    }

    @Test
    void shouldReadTheDefaultOfAStruct() {
        Schema schema = connect(record("{'name':'s','default':{'i':1},"
                + "'type':{'type':'record','name':'S','fields':[{'name':'i','type':'int'}]}}"));

        Struct value = new Struct(schema);

        value.validate();
        assertEquals(1, ((Struct) value.get("s")).getInt32("i"));
    }
}
