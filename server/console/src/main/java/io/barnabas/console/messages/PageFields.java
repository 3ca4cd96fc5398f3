package io.barnabas.console.messages;

import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.Message.Field;

/**
 * Converts the keys, values and headers of one page. Each of them is limited, but a page can have thousands. So they share a
 * limit for their text, and one for the time to decode them.
 */
final class PageFields {
    /** Enough for the hex dumps of a page's values. */
    static final int MAX_CHARS = 2 << 20;

    private final SchemaDecoder schemas;
    private final Budget budget;
    private int charsLeft = MAX_CHARS;
    private boolean isCut;

    PageFields(SchemaDecoder schemas, Budget budget) {
        this.schemas = schemas;
        this.budget = budget;
    }

    /** Beyond the limits, a field has only the beginning of its bytes, as text or in hex. */
    FieldText text(Field field) {
        isCut |= budget.isSpent();
        FieldText text = FieldText.of(field, isCut ? SchemaDecoder.NONE : schemas);
        isCut |= text.text().length() > charsLeft;
        if (isCut && !text.text().isEmpty()) {
            return new FieldText(text.line(), "", "cut", false);
        }
        charsLeft -= text.text().length();
        return text;
    }

    /** Whether a limit was reached. */
    boolean isCut() {
        return isCut;
    }
}
