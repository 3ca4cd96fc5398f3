package io.barnabas.console.messages;

import io.barnabas.common.search.DecodedField;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.MessageDecoder;
import io.barnabas.console.page.Format;

/**
 * Converts the keys, values and headers of one page. Each of them is limited, but a page can have thousands. So they share a
 * limit for their text, and one for the time to decode them.
 */
final class PageFields {
    /** Enough for the hex dumps of a page's values. */
    static final int MAX_CHARS = 2 << 20;

    private final MessageDecoder decoder;
    private final int maxFieldBytes;
    private final Budget budget;
    private int charsLeft = MAX_CHARS;
    private boolean isCut;

    /** @param maxFieldBytes how much of a field is shown. Columns can have read more of it */
    PageFields(MessageDecoder decoder, int maxFieldBytes, Budget budget) {
        this.decoder = decoder;
        this.maxFieldBytes = maxFieldBytes;
        this.budget = budget;
    }

    /** Beyond the limits, it decodes only text and JSON. */
    MessageDecoder decoder() {
        isCut |= budget.isSpent();
        return isCut ? MessageDecoder.plain() : decoder;
    }

    /** Beyond the limits, a field has only its first line. */
    FieldText text(DecodedField field) {
        Field shown = field.stored().cut(maxFieldBytes);
        String start = field.text() == null ? null : Format.cut(field.text(), maxFieldBytes);
        FieldText text = FieldText.of(
                field.stored().bytes().length > maxFieldBytes ? new DecodedField(shown, start, false, "") : field);
        isCut |= text.text().length() > charsLeft;
        if (isCut && !text.text().isEmpty()) {
            return new FieldText(text.line(), "", "cut", false);
        }
        charsLeft -= text.text().length();
        return text;
    }

    /** Only the first line, which needs no share of the limit. */
    FieldText line(DecodedField field) {
        int before = charsLeft;
        FieldText text = text(field);
        charsLeft = before;
        return new FieldText(text.line(), "", text.note(), text.isMissing());
    }

    HeaderRow header(Message.MessageHeader header) {
        DecodedField decoded = decoder().header(header);
        return HeaderRow.of(header.name(), decoded, text(decoded));
    }

    /** Whether a limit was reached. */
    boolean isCut() {
        return isCut;
    }
}
