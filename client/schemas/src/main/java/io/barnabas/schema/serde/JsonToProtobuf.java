package io.barnabas.schema.serde;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UninitializedMessageException;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.math.BigDecimal;

/** Encodes messages that are written in Protobuf's JSON format. It needs the optional library protobuf-java-util. */
final class JsonToProtobuf {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int MAX_EXPONENT = 100_000;

    private JsonToProtobuf() {}

    /** @throws RecordFormatException if the text is not such a message */
    static byte[] convert(Descriptor type, String text) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        try (JsonParser tokens = JSON.createParser(text)) {
            while (tokens.nextToken() != null) {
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

    /** For an unsigned field, the library computes all digits of 1e500000000 before it checks the range. Strings count too. */
    private static boolean hasHugeExponent(String token) {
        try {
            return Math.abs((long) new BigDecimal(token).scale()) > MAX_EXPONENT;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
