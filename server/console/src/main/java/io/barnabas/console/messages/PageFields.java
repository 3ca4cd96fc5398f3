package io.barnabas.console.messages;

import io.barnabas.console.integration.SchemaDecoder;
import io.barnabas.console.messages.Message.Field;
import io.barnabas.console.messages.Message.MessageHeader;
import io.barnabas.storage.validation.SchemaId;
import java.util.List;

/**
 * Converts the keys, values and headers of one page. Each of them is limited, but a page can have thousands. So they share a
 * limit for their text, and one for the time to decode them.
 */
final class PageFields {
    /** Enough for the hex dumps of a page's values. */
    static final int MAX_CHARS = 2 << 20;

    private static final byte[] NO_HEADER = {};

    private final SchemaDecoder schemas;
    private final Budget budget;
    private int charsLeft = MAX_CHARS;
    private boolean isCut;

    PageFields(SchemaDecoder schemas, Budget budget) {
        this.schemas = schemas;
        this.budget = budget;
    }

    /** A key or value. The last header with the given name can name its schema. */
    FieldText text(Field field, List<MessageHeader> headers, String schemaHeader) {
        byte[] last = NO_HEADER;
        for (MessageHeader header : headers) {
            if (header.name().equals(schemaHeader)) {
                last = header.value().bytes();
            }
        }
        return text(field, last, schemas);
    }

    /** The value of a header. One that names a schema has no data to decode. */
    FieldText text(MessageHeader header) {
        boolean namesSchema =
                header.name().equals(SchemaId.KEY_HEADER) || header.name().equals(SchemaId.VALUE_HEADER);
        return text(header.value(), NO_HEADER, namesSchema ? SchemaDecoder.NONE : schemas);
    }

    /** Beyond the limits, a field has only the beginning of its bytes, as text or in hex. */
    private FieldText text(Field field, byte[] schemaHeader, SchemaDecoder decoder) {
        isCut |= budget.isSpent();
        FieldText text = FieldText.of(field, schemaHeader, isCut ? SchemaDecoder.NONE : decoder);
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
