package io.barnabas.connect.avro;

import org.apache.avro.Schema;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Names by which Avro schemas keep what only Connect knows. Confluent's converter uses the same, so that each can read the records
 * of the other.
 */
final class Properties {
    static final String NAME = "connect.name";
    static final String VERSION = "connect.version";
    static final String DOC = "connect.doc";
    static final String PARAMETERS = "connect.parameters";
    static final String DEFAULT = "connect.default";
    /** {@code int8} or {@code int16}: Avro has no type for them. */
    static final String TYPE = "connect.type";

    static final String LOGICAL_TYPE = "logicalType";
    static final String SCALE = "scale";
    static final String PRECISION = "precision";
    /** A parameter of Connect's decimals, which have no precision of their own. */
    static final String DECIMAL_PRECISION = "connect.decimal.precision";

    static final int USUAL_PRECISION = 64;
    static final String FIXED_SIZE = "connect.fixed.size";

    private static final String NAMESPACE = "io.confluent.connect.avro.";
    /** Structs without a name. Further ones have a number at the end. */
    static final String UNNAMED = NAMESPACE + "ConnectDefault";
    /** A struct with one field for each type of a union. */
    static final String UNION = NAMESPACE + "Union";
    /** The record for values without a schema. */
    static final String ANYTHING = NAMESPACE + "Anything";
    /** A parameter of strings that are enums in Avro. */
    static final String ENUM = NAMESPACE + "Enum";

    // Parameters that keep what only Avro knows. The name of the field or enum follows a dot at the end.
    static final String RECORD_DOC = NAMESPACE + "record.doc";
    static final String FIELD_DOC = NAMESPACE + "field.doc.";
    static final String ENUM_DOC = NAMESPACE + "enum.doc.";
    static final String ENUM_DEFAULT = NAMESPACE + "enum.default.";
    /** Marks a default that belongs to the field, and not to its type. */
    static final String FIELD_DEFAULT = NAMESPACE + "field.default";
    /** The beginning of properties that are parameters in Connect, such as {@code avro.java.string}. */
    static final String OF_AVRO = "avro";

    /** Items of an array that stands for a map whose keys are not strings. */
    static final String MAP_ENTRY = NAMESPACE + "MapEntry";

    private static final String INTERNAL_TYPE = "connect.internal.type";
    private static final String MAP_ENTRY_TYPE = "MapEntry";

    private Properties() {}

    static void markAsMapEntry(Schema record) {
        record.addProp(INTERNAL_TYPE, MAP_ENTRY_TYPE);
    }

    static boolean isMapEntry(Schema schema) {
        return schema.getType() == Schema.Type.RECORD
                && (schema.getFullName().equals(MAP_ENTRY) || MAP_ENTRY_TYPE.equals(schema.getProp(INTERNAL_TYPE)));
    }

    /** Avro's name for a logical type of Connect, or null. */
    static String logicalType(String connectName) {
        return switch (connectName == null ? "" : connectName) {
            case Decimal.LOGICAL_NAME -> "decimal";
            case Date.LOGICAL_NAME -> "date";
            case Time.LOGICAL_NAME -> "time-millis";
            case Timestamp.LOGICAL_NAME -> "timestamp-millis";
            default -> null;
        };
    }
}
