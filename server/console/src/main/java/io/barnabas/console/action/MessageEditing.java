package io.barnabas.console.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.common.search.CommitState;
import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.Message;
import io.barnabas.common.search.Message.Field;
import io.barnabas.common.search.Message.MessageHeader;
import io.barnabas.console.access.User;
import io.barnabas.console.action.MessageForm.Input;
import io.barnabas.console.action.MessageSending.Content;
import io.barnabas.console.action.MessageSending.Target;
import io.barnabas.console.action.TopicSchemas.Part;
import io.barnabas.console.messages.EditedText;
import io.barnabas.http.Request;
import io.barnabas.metadata.TopicImage;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The action "Edit and send". The form has only texts, and a text cannot carry every byte. So the preview reads the stored message
 * again, and replaces only the parts whose text differs from the one that the form had.
 */
final class MessageEditing {
    private static final String HEADER = "header";
    private static final Set<FieldFormat> TEXT_FORMATS =
            Set.of(FieldFormat.AUTOMATIC, FieldFormat.TEXT, FieldFormat.JSON);

    private final MessageSending sending;

    MessageEditing(MessageSending sending) {
        this.sending = sending;
    }

    /** The differences from a stored message. A plan keeps only these, because the message can have megabytes. */
    private static final class Edits {
        final Map<Part, Field> parts = new EnumMap<>(Part.class);

        /** By the position of the header, because names can repeat. */
        final Map<Integer, Field> headers = new HashMap<>();

        final Set<Integer> removed = new HashSet<>();
        final List<MessageHeader> added = new ArrayList<>();

        /** Each difference in words. */
        final List<String> words = new ArrayList<>();

        Message applyTo(Message stored) {
            List<MessageHeader> all = new ArrayList<>();
            for (int i = 0; i < stored.headers().size(); i++) {
                MessageHeader header = stored.headers().get(i);
                if (!removed.contains(i)) {
                    all.add(new MessageHeader(header.name(), headers.getOrDefault(i, header.value())));
                }
            }
            all.addAll(added);
            return new Message(
                    stored.partition(),
                    stored.offset(),
                    stored.timestamp(),
                    parts.getOrDefault(Part.KEY, stored.key()),
                    parts.getOrDefault(Part.VALUE, stored.value()),
                    all,
                    stored.note(),
                    true,
                    stored.state());
        }
    }

    MessageForm form(Request request, User user) {
        String topic = request.parameter("topic");
        Message message = sending.read(user, topic, partition(request), offset(request));
        Map<String, StoredPart> parts = parts(request, message, user);
        List<Input> headers = new ArrayList<>();
        for (MessageHeader header : message.headers()) {
            headers.add(input(HEADER + headers.size(), header.name(), header.value(), parts));
        }
        String target = request.parameter("to").isEmpty() ? topic : request.parameter("to");
        List<String> notes = new ArrayList<>(List.of(
                "This sends a new message. The key, the value and each header keep their stored bytes unless you edit them."
                        + " Plain JSON is converted if the target topic needs a schema."));
        if (message.state() != CommitState.COMMITTED) {
            notes.add(message.state().explanation());
        }
        return new MessageForm(
                topic,
                MessageSending.format(request, Part.KEY).parameter(),
                MessageSending.format(request, Part.VALUE).parameter(),
                input(Part.KEY.noun, Part.KEY.title(), message.key(), parts),
                input(Part.VALUE.noun, Part.VALUE.title(), message.value(), parts),
                notes,
                new MessageForm.Original(
                        message.partition(), message.offset(), new Content(message).checksum(), target, headers));
    }

    private static int partition(Request request) {
        return (int) Checks.number(request.parameter("partition"), "partition", Integer.MAX_VALUE);
    }

    private static long offset(Request request) {
        return Checks.number(request.parameter("offset"), "offset", Long.MAX_VALUE);
    }

    private static Input input(String name, String label, Field stored, Map<String, StoredPart> parts) {
        StoredPart part = parts.get(name);
        if (part == null) {
            return new Input(name, label, "", "", true);
        }
        return new Input(name, label, part.text() == null ? null : part.text().shown(), part.note(), stored.size() < 0);
    }

    /** The parts by the names of their fields, without a key or value that is null. Together they fit into a request. */
    private Map<String, StoredPart> parts(Request request, Message message, User user) {
        Map<String, StoredPart> parts = new LinkedHashMap<>();
        for (Part part : Part.values()) {
            if (part.isIn(message)) {
                parts.put(
                        part.noun,
                        StoredPart.of(
                                request.parameter("topic"),
                                part,
                                message,
                                MessageSending.format(request, part),
                                sending.encodersFor(user)));
            }
        }
        for (int i = 0; i < message.headers().size(); i++) {
            parts.put(HEADER + i, StoredPart.ofHeader(message.headers().get(i)));
        }
        int left = MessageForm.MAX_CHARS;
        for (Map.Entry<String, StoredPart> part : parts.entrySet()) {
            EditedText text = part.getValue().text();
            int size = text == null
                    ? 0
                    : URLEncoder.encode(text.shown().replace("\n", "\r\n"), UTF_8)
                            .length();
            if (size > left) {
                part.setValue(StoredPart.TOO_LARGE);
            } else {
                left -= size;
            }
        }
        return parts;
    }

    ActionPlan plan(Request request, User user) {
        String from = request.parameter("topic");
        TopicImage topic = sending.target(user, request.parameter("to").strip());
        int partition = partition(request);
        long offset = offset(request);
        int checksum = (int) Checks.number(request.parameter("checksum"), "checksum", 0xffff_ffffL);
        Message stored = sending.readAgain(user, from, partition, offset, checksum);
        Target target = sending.new Target(from, topic, user);
        Map<String, StoredPart> parts = parts(request, stored, user);

        Edits edits = new Edits();
        List<String> notes = new ArrayList<>();
        Map<Part, Encoded> encoded = editKeyAndValue(request, stored, parts, target, edits, notes);
        editHeaders(request, stored, parts, edits);
        Message edited = edits.applyTo(stored);
        target.check(edited).forEach(encoded::putIfAbsent);

        notes.add(
                0,
                edits.words.isEmpty()
                        ? "You have changed nothing. The copy has the stored bytes of key, value and headers, and the present time."
                        : "You have " + String.join(", ", edits.words)
                                + ". All other parts have their stored bytes. The copy has the present time.");
        target.encryptionWarning().ifPresent(notes::add);
        CommitState state = stored.state();
        int to = edits.parts.containsKey(Part.KEY) && Part.KEY.isIn(edited)
                ? MessageSending.partitionOf(edited.key().bytes(), topic)
                : target.partitionFor(edited);
        ActionPlan plan = sending.plan(
                "Send an edited copy of message " + partition + " / " + offset + " of " + from,
                notes,
                topic,
                to,
                new Content(edited),
                encoded,
                confirming -> new Content(
                        edits.applyTo(sending.readAgain(confirming, from, partition, offset, checksum, state))));
        return MessageSending.withFormats(
                MessageSending.withState(plan, stored),
                topic,
                to,
                Map.of(
                        Part.KEY,
                        MessageSending.format(request, Part.KEY),
                        Part.VALUE,
                        MessageSending.format(request, Part.VALUE)));
    }

    /** Returns the key and the value that were encoded again; null for one without a schema. */
    private static Map<Part, Encoded> editKeyAndValue(
            Request request,
            Message stored,
            Map<String, StoredPart> parts,
            Target target,
            Edits edits,
            List<String> notes) {
        Map<Part, Encoded> encoded = new EnumMap<>(Part.class);
        for (Part part : Part.values()) {
            Encoded converted = convertPart(request, part, parts.get(part.noun), stored, target, notes);
            if (converted != null) {
                replace(part, converted, stored, false, target, edits);
                edits.words.add("converted the " + part.noun + " to the schema of "
                        + request.parameter("to").strip());
                encoded.put(part, converted);
                continue;
            }
            Encoded result = parts.containsKey(part.noun)
                    ? editPart(request, part, parts.get(part.noun), target, notes)
                    : fillPart(request, part, target, notes);
            if (result != null) {
                if (replace(part, result, stored, part.isIn(stored), target, edits)) {
                    edits.words.add("edited the " + part.noun);
                }
                encoded.put(part, result.prefix().length == 0 ? null : result);
            } else if (isNull(request, part) && part.isIn(stored)) {
                edits.parts.put(part, Field.of(null));
                edits.words.add("removed the " + part.noun);
            }
        }
        return encoded;
    }

    private static boolean isNull(Request request, Part part) {
        return request.isTrue(part == Part.KEY ? "keyless" : "tombstone");
    }

    /**
     * Encodes a text without a schema, such as a dead letter in plain JSON, with the schema that the target needs. Returns null if
     * the part is no such text, or the target takes it as it is.
     */
    private static Encoded convertPart(
            Request request, Part part, StoredPart text, Message stored, Target target, List<String> notes) {
        boolean isText = text != null
                && text.text() != null
                && TEXT_FORMATS.contains(MessageSending.format(request, part))
                && request.parameters().containsKey(part.noun);
        return isText && !isNull(request, part) && target.schemas.needsSchemaFor(part, stored)
                ? target.schemas.encode(part, FieldFormat.AUTOMATIC, MessageSending.text(request, part.noun), notes)
                : null;
    }

    /** Encodes a key or value like the stored one. Returns null if it was not edited. */
    private static Encoded editPart(Request request, Part part, StoredPart stored, Target target, List<String> notes) {
        if (isNull(request, part) || !request.parameters().containsKey(part.noun)) {
            return null;
        }
        Encoded result = stored.encodeIfEdited(part.noun, MessageSending.text(request, part.noun));
        FieldFormat format = MessageSending.format(request, part);
        if (result != null && !format.usesSchemas()) {
            // As for a new message, this refuses a schema with an encryption rule, and warns of any other.
            target.schemas.encode(part, format, result.json(), notes);
        }
        if (result != null && !stored.keepsBytes()) {
            notes.add("The fields of the " + part.noun
                    + " that you did not edit keep their data, but not their exact bytes."
                    + " Its producer arranges them differently, for example in another order.");
        }
        return result;
    }

    /** Encodes a key or value that was null as that of a new message. Returns null if it stays null. */
    private static Encoded fillPart(Request request, Part part, Target target, List<String> notes) {
        String text = MessageSending.text(request, part.noun);
        if (isNull(request, part) && !text.isEmpty()) {
            throw new ActionException(
                    "You have entered a " + part.noun + ", but \"No " + part.noun + "\" is still checked.");
        } else if (isNull(request, part)) {
            return null;
        }
        Encoded result = target.schemas.encode(part, MessageSending.format(request, part), text, notes);
        return result != null ? result : new Encoded("none", text, new byte[0], text.getBytes(UTF_8));
    }

    /**
     * Replaces a key or value, and returns whether its bytes have changed.
     *
     * @param keepsSchema whether its schema is named where the stored message names it: in a header, or in the first bytes. Otherwise
     *     it is named where the target's messages name it
     */
    private static boolean replace(
            Part part, Encoded result, Message stored, boolean keepsSchema, Target target, Edits edits) {
        byte[] header = part.headerOf(stored);
        byte[] bytes = TopicSchemas.join(result.prefix(), result.payload());
        if (result.prefix().length > 0 && keepsSchema) {
            // The stored header is copied, so the key or value has only what follows it.
            if (bytes.length < header.length || !Arrays.equals(header, Arrays.copyOf(bytes, header.length))) {
                throw new ActionException("The " + part.noun + " cannot be edited, because the header " + part.header
                        + " has a part of it.");
            }
            bytes = Arrays.copyOfRange(bytes, header.length, bytes.length);
        } else if (result.prefix().length > 0 && (header.length > 0 || target.schemas.usesHeader(part))) {
            edits.added.add(new MessageHeader(part.header, Field.of(result.prefix())));
            bytes = result.payload();
        }
        // Another spelling of the same key must not move the message to another partition.
        boolean isChanged =
                !part.isIn(stored) || !Arrays.equals(bytes, part.of(stored).bytes());
        if (isChanged) {
            edits.parts.put(part, Field.of(bytes));
        }
        return isChanged;
    }

    private static void editHeaders(Request request, Message stored, Map<String, StoredPart> parts, Edits edits) {
        for (int i = 0; i < stored.headers().size(); i++) {
            String what = "header " + stored.headers().get(i).name();
            if (request.isTrue("remove" + i)) {
                edits.removed.add(i);
                edits.words.add("removed the " + what);
            } else if (request.parameters().containsKey(HEADER + i)) {
                Encoded result = parts.get(HEADER + i).encodeIfEdited(what, MessageSending.text(request, HEADER + i));
                if (result != null) {
                    edits.headers.put(i, Field.of(result.payload()));
                    edits.words.add("edited the " + what);
                }
            }
        }
        MessageSending.newHeaders(request).forEach(header -> {
            edits.added.add(new MessageHeader(header.key(), Field.of(header.value())));
            edits.words.add("added the header " + header.key());
        });
    }
}
