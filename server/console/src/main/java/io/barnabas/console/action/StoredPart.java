package io.barnabas.console.action;

import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.SchemaEncoder.Editable;
import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.Message;
import io.barnabas.console.action.TopicSchemas.Part;
import io.barnabas.console.messages.EditedText;
import io.barnabas.console.page.Format;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The key, the value or a header of a stored message, as a text that a user can edit. A part has a text only if encoding that text
 * gives all of the stored data again.
 *
 * @param text null if the part cannot be edited
 * @param note its encoding, or why it cannot be edited; can be empty
 * @param keepsBytes false if the unedited text would give the same data in another layout
 * @param encoder the prefix of its result is empty if the part has no schema
 */
record StoredPart(EditedText text, String note, boolean keepsBytes, Function<String, Encoded> encoder) {
    private static final int MAX_PROBLEM_CHARS = 500;

    static final StoredPart TOO_LARGE = locked("It is too large for this form.");

    static StoredPart locked(String why) {
        return new StoredPart(null, why, true, null);
    }

    /**
     * A key or value that is not null.
     *
     * @param encoders null if the broker has no schema registry
     */
    static StoredPart of(
            String topic, Part part, Message message, FieldFormat format, Supplier<SchemaEncoder> encoders) {
        byte[] data = part.withPrefix(message);
        SchemaId id = SchemaId.read(ByteBuffer.wrap(data));
        if (!format.usesSchemas() || (format == FieldFormat.AUTOMATIC && !part.namesPossibleSchema(message))) {
            return plain(part.of(message).bytes(), format);
        } else if (encoders == null || id == null) {
            return locked("It cannot be decoded with a schema registry.");
        }
        try {
            Editable editable = encoders.get().edit(topic, part == Part.KEY, data);
            return withText(editable.json(), "schema " + id, editable.keepsBytes(), editable.encoder());
        } catch (RuntimeException e) {
            return locked(Format.cut(String.valueOf(e.getMessage()), MAX_PROBLEM_CHARS));
        } catch (StackOverflowError e) {
            return locked("It is nested too deeply.");
        }
    }

    /** A header has no format to choose, so it is in hex unless it is text. */
    static StoredPart ofHeader(Message.MessageHeader header) {
        if (header.name().equals(Part.KEY.header) || header.name().equals(Part.VALUE.header)) {
            return locked("It names the schema.");
        }
        StoredPart text = plain(header.value().bytes(), FieldFormat.AUTOMATIC);
        return text.text() != null ? text : plain(header.value().bytes(), FieldFormat.HEX);
    }

    private static StoredPart plain(byte[] bytes, FieldFormat format) {
        String text = format.decode(bytes);
        if (text == null) {
            return locked("It cannot be decoded in the format " + format.title() + ".");
        } else if (!Arrays.equals(format.encode(text), bytes)) {
            return locked("Its text in the format " + format.title() + " lacks some of the stored bytes.");
        }
        String note = format == FieldFormat.AUTOMATIC ? "" : format.title();
        return withText(text, note, true, edited -> new Encoded("none", edited, new byte[0], format.encode(edited)));
    }

    private static StoredPart withText(
            String stored, String note, boolean keepsBytes, Function<String, Encoded> encoder) {
        // Indenting can make JSON ten times as large, so a few forms for a message of megabytes would fill the heap.
        if (stored.length() > MessageForm.MAX_CHARS) {
            return TOO_LARGE;
        }
        return EditedText.of(stored)
                .map(text -> new StoredPart(text, note, keepsBytes, encoder))
                .orElseGet(() -> locked("A browser would change its line breaks or control characters."));
    }

    /**
     * Encodes what the user has entered. Returns null if it is the text that the form had.
     *
     * @param what the part in a sentence, such as {@code key}
     */
    Encoded encodeIfEdited(String what, String entered) {
        if (text == null) {
            throw new ActionException("The " + what + " cannot be edited. " + note);
        }
        try {
            String edited = text.toStored(entered);
            return edited.equals(text.toStored(text.shown())) ? null : encoder.apply(edited);
        } catch (RuntimeException e) {
            throw new ActionException("The " + what + " cannot be sent. "
                    + Format.cut(String.valueOf(e.getMessage()), MAX_PROBLEM_CHARS));
        } catch (StackOverflowError e) {
            throw new ActionException("The " + what + " cannot be sent. It is nested too deeply.");
        }
    }
}
