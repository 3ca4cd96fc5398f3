package io.barnabas.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.Message.Field;
import java.math.BigInteger;

/**
 * The display form of a header. Nothing says how a header is encoded, and dead letters have offsets and times as binary numbers.
 *
 * @param number the value as a signed big-endian number; null unless it has the size of a Short, an Integer or a Long
 * @param text a binary value read as UTF-8, with U+FFFD for what is not text; null if the value is shown as text anyway
 */
public record HeaderRow(String name, FieldText value, String number, String text) {
    static HeaderRow of(String name, DecodedField decoded, FieldText shown) {
        Field stored = decoded.stored();
        int size = stored.size();
        boolean canBeNumber = size == Short.BYTES || size == Integer.BYTES || size == Long.BYTES;
        // A value has no dump if the page is cut.
        boolean isBinary =
                decoded.text() == null && stored.text() == null && !shown.text().isEmpty();
        return new HeaderRow(
                name,
                shown,
                canBeNumber ? new BigInteger(stored.bytes()).toString() : null,
                isBinary ? new String(stored.bytes(), UTF_8).replaceAll("[\\p{Cc}&&[^\\t\\n\\r]]", "\uFFFD") : null);
    }

    /** Whether it is probably a number, because it is not text. */
    public boolean isNumber() {
        return number != null && text != null;
    }

    /** Whether it needs the whole width of the page, as a stack trace does. */
    public boolean isLong() {
        return !isNumber() && value.whole().length() > FieldText.LINE_LENGTH;
    }
}
