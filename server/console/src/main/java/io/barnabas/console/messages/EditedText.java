package io.barnabas.console.messages;

import io.barnabas.common.search.JsonFields;
import io.barnabas.console.page.JsonText;
import java.util.Optional;

/**
 * A stored text as a browser's text area has it, with the way back. A text area knows only one kind of line break.
 *
 * @param shown the text for the text area
 * @param isIndented whether the stored text is JSON without white space, which was indented for the user
 * @param hasCrLf whether the stored lines end with CRLF
 */
public record EditedText(String shown, boolean isIndented, boolean hasCrLf) {
    /** Returns nothing if a browser would change the text, because it mixes kinds of line breaks or has a NUL. */
    public static Optional<EditedText> of(String stored) {
        String indented = stored.equals(JsonFields.compact(stored)) ? JsonText.format(stored) : null;
        EditedText text = indented != null
                ? new EditedText(indented, true, false)
                : new EditedText(stored.replace("\r\n", "\n"), false, stored.contains("\r\n"));
        boolean survives = text.shown.indexOf('\r') < 0
                && text.shown.indexOf('\0') < 0
                && text.toStored(text.shown).equals(stored);
        return survives ? Optional.of(text) : Optional.empty();
    }

    /**
     * Gives an edited text the layout of the stored one.
     *
     * @throws IllegalArgumentException with a sentence for the user if JSON has become invalid
     */
    public String toStored(String edited) {
        String text = isIndented ? JsonFields.compact(edited) : hasCrLf ? edited.replace("\n", "\r\n") : edited;
        if (text == null) {
            throw new IllegalArgumentException("It is no longer valid JSON." + JsonFields.mistake(edited));
        }
        return text;
    }
}
