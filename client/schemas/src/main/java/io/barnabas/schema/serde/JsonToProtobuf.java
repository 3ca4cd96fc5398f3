package io.barnabas.schema.serde;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UninitializedMessageException;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Encodes messages that are written in Protobuf's JSON format. It needs the optional library protobuf-java-util. */
final class JsonToProtobuf {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int MAX_EXPONENT = 100_000;
    /** Even an empty message takes memory and time for each field of its type. */
    private static final int MAX_FIELDS = 10_000_000;

    private JsonToProtobuf() {}

    /** @throws RecordFormatException if the text is not such a message */
    static byte[] convert(Descriptor type, String text) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        int objectsLeft = MAX_FIELDS / mostFields(type);
        try (JsonParser tokens = JSON.createParser(text)) {
            while (tokens.nextToken() != null) {
                if (tokens.isExpectedStartObjectToken() && --objectsLeft < 0) {
                    throw new RecordFormatException("It has too many objects for a schema with so many fields");
                }
                if (hasHugeExponent(tokens.getText())) {
                    throw new RecordFormatException("The exponent of " + tokens.getText() + " is too large");
                }
            }
            JsonFormat.parser().merge(text, message);
            return message.build().toByteArray();
        } catch (IOException | UninitializedMessageException e) {
            throw new RecordFormatException(e.getMessage(), e);
        }
    }

    /** The largest number of fields in the type and in those that it uses; at least 1. */
    private static int mostFields(Descriptor root) {
        int most = 1;
        List<Descriptor> types = new ArrayList<>(List.of(root));
        Set<Descriptor> seen = new HashSet<>(types);
        for (int i = 0; i < types.size(); i++) {
            List<FieldDescriptor> fields = types.get(i).getFields();
            most = Math.max(most, fields.size());
            for (FieldDescriptor field : fields) {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && seen.add(field.getMessageType())) {
                    types.add(field.getMessageType());
                }
            }
        }
        return most;
    }

    /** For an unsigned field, the library computes all digits of 1e500000000 before it checks the range. Strings count too. */
    private static boolean hasHugeExponent(String token) {
        try {
            return Math.abs((long) new BigDecimal(token).scale()) > MAX_EXPONENT;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
