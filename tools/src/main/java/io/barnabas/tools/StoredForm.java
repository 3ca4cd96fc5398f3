package io.barnabas.tools;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.function.Function;

/**
 * Stores a class of the broker as a record with explicit field names. The broker's modules have no Jackson
 * annotations, and a rename in them must not change the format of a backup.
 */
public final class StoredForm {
    private StoredForm() {}

    /** Returns the Jackson module that converts between the class and its stored record. */
    public static <T, S> SimpleModule of(Class<T> type, Class<S> stored, Function<T, S> write, Function<S, T> read) {
        return new SimpleModule(type.getName())
                .addSerializer(type, new JsonSerializer<T>() {
                    @Override
                    public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                        provider.defaultSerializeValue(write.apply(value), out);
                    }
                })
                .addDeserializer(type, new JsonDeserializer<T>() {
                    @Override
                    public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                        return read.apply(context.readValue(in, stored));
                    }
                });
    }
}
