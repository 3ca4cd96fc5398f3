package io.barnabas.sql.format;

import io.barnabas.schema.BoundedCache;
import io.barnabas.schema.InvalidSchemaException;
import io.barnabas.schema.SchemaId;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.avro.AvroSchema;
import io.barnabas.schema.serde.SchemaPrefix;
import java.io.IOException;
import java.util.function.Function;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.flink.formats.avro.AvroToRowDataConverters;
import org.apache.flink.formats.avro.AvroToRowDataConverters.AvroToRowDataConverter;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;

/** Reads Avro records as one schema sees them, whichever schema they were written with. */
final class AvroReader implements ValueReader {
    private static final int CACHED_SCHEMAS = 200;

    private final Function<SchemaId, SchemaText> schemas;
    private final Schema schema;
    private final AvroToRowDataConverter converter;
    private final BoundedCache<SchemaId, GenericDatumReader<GenericRecord>> readers =
            new BoundedCache<>(CACHED_SCHEMAS);
    private BinaryDecoder decoder;

    /**
     * @param row the fields of {@code readerSchema}
     * @param schemas finds a schema by its id, such as {@code SchemaRegistryClient::byId}
     */
    AvroReader(String readerSchema, RowType row, Function<SchemaId, SchemaText> schemas) {
        this.schemas = schemas;
        this.schema = new Schema.Parser().setValidateDefaults(false).parse(readerSchema);
        this.converter = AvroToRowDataConverters.createRowConverter(row, false);
    }

    @Override
    public RowData read(byte[] value) throws IOException {
        if (!SchemaPrefix.isPresent(value)) {
            throw new IOException("it has no Avro schema");
        }
        SchemaId id = SchemaPrefix.schemaId(value);
        GenericDatumReader<GenericRecord> reader = readers.get(id);
        if (reader == null) {
            reader = new GenericDatumReader<>(writerSchema(id), schema);
            readers.put(id, reader);
        }
        int start = SchemaPrefix.size(value);
        decoder = DecoderFactory.get().binaryDecoder(value, start, value.length - start, decoder);
        try {
            return (RowData) converter.convert(reader.read(null, decoder));
        } catch (AvroRuntimeException | IOException e) {
            throw new IOException("it does not fit the schema of the newest records", e);
        }
    }

    private Schema writerSchema(SchemaId id) throws IOException {
        SchemaText text = schemas.apply(id);
        if (text.type() != SchemaType.AVRO) {
            throw new IOException("its schema is not of Avro");
        }
        try {
            return AvroSchema.parse(text).schema();
        } catch (InvalidSchemaException e) {
            throw new IOException("its schema " + id + " is invalid", e);
        }
    }
}
