package io.barnabas.console.action;

import java.util.List;

/**
 * The form in which a user writes a message, or edits a stored one.
 *
 * @param keyFormat the parameter of a format, as is the next one
 * @param notes what the user should know, one sentence each
 * @param original null for a new message
 */
public record MessageForm(
        String topic,
        String keyFormat,
        String valueFormat,
        Input key,
        Input value,
        List<String> notes,
        Original original) {
    /** The address of the form. With a partition and an offset, it has that message. */
    public static final String PATH = "/actions/compose";

    /** The most characters of all texts after URL encoding. Indenting and editing must leave them below the limit of a form. */
    static final int MAX_CHARS = 56_000;

    /**
     * The stored message that is edited.
     *
     * @param checksum tells the preview whether the offset still has this message
     * @param target the topic that the form proposes to send it to
     */
    public record Original(int partition, long offset, int checksum, String target, List<Input> headers) {}

    /**
     * The field for a key, a value or a header.
     *
     * @param name the name of its parameter
     * @param text null if it cannot be edited
     * @param note its encoding, or why it cannot be edited; can be empty
     * @param isNull whether the stored message has null here
     */
    public record Input(String name, String label, String text, String note, boolean isNull) {
        private static final int MAX_ROWS = 18;

        /** The field for a part of a new message. */
        Input(TopicSchemas.Part part, String text) {
            this(part.noun, part.title(), text, "", false);
        }

        /** The height of the field in lines. */
        public int rows(int min) {
            return Math.max(min, (int) Math.min(MAX_ROWS, text.lines().count()));
        }
    }

    public String title() {
        return original == null ? "Produce a message" : "Edit and send";
    }
}
