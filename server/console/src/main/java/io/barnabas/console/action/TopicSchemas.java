package io.barnabas.console.action;

import io.barnabas.common.SchemaEncoder;
import io.barnabas.common.SchemaEncoder.Encoded;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.record.SchemaId;
import io.barnabas.common.search.FieldFormat;
import io.barnabas.common.search.Filter;
import io.barnabas.common.search.Message;
import io.barnabas.console.access.User;
import io.barnabas.console.messages.MessageSearch;
import io.barnabas.console.page.Format;
import io.barnabas.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The schemas of one topic, for one preview. They come from the topic's subjects in the registry, and from its newest messages,
 * because producers can use other subjects. In doubt it throws an {@link ActionException}: one message in a wrong format stops
 * the topic's consumers.
 */
final class TopicSchemas {
    private static final int EXAMPLES = 20;
    /** The bytes to read of a sample message: enough for a GUID and Protobuf's message indexes. */
    private static final int EXAMPLE_BYTES = 64;

    private static final int MAX_PROBLEM_CHARS = 1_000;

    private final String topic;
    private final Supplier<SchemaEncoder> encoders;
    private final MessageSearch.Result newest;
    /** Whether the user has Read on the topic. Errors and decoded values need it, because they quote the schema and a stored message. */
    private final boolean showsDetails;

    private final Map<Part, Function<byte[], Encoded>> checkers = new EnumMap<>(Part.class);
    /** Null until the first use, and without a registry. */
    private SchemaEncoder loaded;

    /** The parts of a message that can have a schema. */
    enum Part {
        KEY("key", SchemaId.KEY_HEADER),
        VALUE("value", SchemaId.VALUE_HEADER);

        final String noun;
        /** The header that can name the schema. */
        final String header;

        Part(String noun, String header) {
            this.noun = noun;
            this.header = header;
        }

        String title() {
            return this == KEY ? "Key" : "Value";
        }

        Message.Field of(Message message) {
            return this == KEY ? message.key() : message.value();
        }

        /** False also for the end of a transaction. */
        boolean isIn(Message message) {
            return of(message) != null && of(message).size() >= 0;
        }

        /** Empty if the message lacks the header. Deserializers read the last one. */
        byte[] headerOf(Message message) {
            return message.headers().stream()
                    .filter(each -> each.name().equals(header))
                    .map(each -> each.value().bytes())
                    .reduce(new byte[0], (earlier, later) -> later);
        }

        byte[] withPrefix(Message message) {
            return join(headerOf(message), of(message).bytes());
        }

        /** False for a small Long, which seems to name schema 0. */
        boolean namesPossibleSchema(Message message) {
            return namesSchema(message) && !FieldFormat.namesSchemaZero(withPrefix(message));
        }

        private boolean namesSchema(Message message) {
            return SchemaId.read(ByteBuffer.wrap(withPrefix(message))) != null;
        }
    }

    /** @param encoders null if the broker has no schema registry */
    TopicSchemas(TopicImage topic, MessageSearch search, Supplier<SchemaEncoder> encoders, User user) {
        this.topic = topic.name();
        showsDetails = user.maySee(AclOperation.READ, ResourceType.TOPIC, topic.name());
        this.encoders = encoders;
        Map<Integer, Long> ends = new HashMap<>();
        topic.partitions().forEach(partition -> ends.put(partition.partitionIndex(), Long.MAX_VALUE));
        newest = search.search(
                new MessageSearch.Query(topic.name(), ends, true, Filter.everything(), EXAMPLES, EXAMPLE_BYTES));
    }

    /**
     * Encodes text for the topic. Returns null if the format is automatic, and this part of its messages has no schema. A format without
     * schemas gives an empty prefix.
     *
     * @param notes gets a warning if the format ignores a schema
     */
    Encoded encode(Part part, FieldFormat format, String text, List<String> notes) {
        Message example = example(part);
        byte[] bytes = example == null ? null : part.withPrefix(example);
        boolean isBinary = example != null
                && !usesHeader(part)
                && format != FieldFormat.REGISTRY
                && (FieldFormat.namesSchemaZero(bytes) || part.of(example).size() == format.sizeBytes());
        if (encoders == null && example != null && !isBinary) {
            throw new ActionException("The " + part.noun + "s of " + topic + " begin like those with a schema, but this"
                    + " broker has no schema registry. Set confluent.schema.registry.url.");
        }
        if (!format.usesSchemas()) {
            return encodeWithoutSchema(part, format, text, example != null, notes);
        }
        Encoded encoded = call(part, encoder -> encoder.encode(topic, part == Part.KEY, isBinary ? null : bytes, text));
        if (encoded == null) {
            requireKnownFormat();
            if (isBinary) {
                throw new ActionException("The " + part.noun + "s of " + topic + " are binary. Choose their format.");
            } else if (format == FieldFormat.REGISTRY) {
                throw new ActionException("The console finds no schema for the " + part.noun + "s of " + topic + ".");
            }
        }
        return encoded;
    }

    /** Simple JSON for the schema of this part. It is empty if there is none, or if the user may not see the schema. */
    String suggest(Part part) {
        Message example = example(part, part::namesPossibleSchema);
        byte[] bytes = example == null ? null : part.withPrefix(example);
        return encoders == null || !showsDetails
                ? ""
                : Objects.requireNonNullElse(encoders.get().suggest(topic, part == Part.KEY, bytes), "");
    }

    private Encoded encodeWithoutSchema(
            Part part, FieldFormat format, String text, boolean hasExample, List<String> notes) {
        byte[] bytes;
        try {
            bytes = format.encode(text);
        } catch (IllegalArgumentException e) {
            throw new ActionException("The " + part.noun + " cannot be sent. " + e.getMessage());
        }
        requireKnownFormat();
        // In hex, a user can write the prefix of any schema.
        boolean namesSchema = format.sizeBytes() == 0 && SchemaId.read(ByteBuffer.wrap(bytes)) != null;
        // A topic can have several schemas, and any of them can have an encryption rule.
        Stream<byte[]> stored = newest.messages().stream()
                .filter(message -> hasExample && part.isIn(message) && part.namesSchema(message))
                .map(part::withPrefix);
        Map<SchemaId, byte[]> examples = new HashMap<>();
        Stream.concat(stored, Stream.ofNullable(namesSchema ? bytes : null))
                .forEach(each -> examples.put(SchemaId.read(ByteBuffer.wrap(each)), each));
        call(part, encoder -> {
            if (encoder.checkUnencrypted(topic, part == Part.KEY, List.copyOf(examples.values()))) {
                notes.add("A schema applies to the " + part.noun + ", but the format " + format.title()
                        + " ignores it. Consumers that expect the schema can fail at this message.");
            }
            return null;
        });
        return new Encoded("none, " + format.title(), format.decode(bytes), new byte[0], bytes);
    }

    /** Whether the topic's producers name the schema in a header, and not in the first bytes. */
    boolean usesHeader(Part part) {
        Message example = example(part);
        return example != null && part.headerOf(example).length > 0;
    }

    /** Checks that a part of a stored message suits the topic. Returns null if it is missing, or if there is no subject for it. */
    Encoded check(Part part, Message copy) {
        if (!part.isIn(copy)) {
            return null;
        }
        Encoded encoded =
                call(part, encoder -> checkers.computeIfAbsent(part, same -> encoder.checker(topic, part == Part.KEY))
                        .apply(part.withPrefix(copy)));
        if (encoded == null && !part.namesPossibleSchema(copy)) {
            requireKnownFormat();
            Message example = example(part, part::namesPossibleSchema);
            // Larger Longs seem to name other schemas.
            if (example != null && !(part.namesSchema(copy) && part.of(example).size() == Long.BYTES)) {
                throw new ActionException("The " + part.noun + " cannot be sent. It has no schema, but the newest "
                        + part.noun + "s of " + topic + " have one.");
            }
        }
        return encoded;
    }

    /** Whether a part of a stored message has no schema, and the topic does not take it like that. */
    boolean needsSchemaFor(Part part, Message copy) {
        if (!part.isIn(copy) || part.namesPossibleSchema(copy)) {
            return false;
        }
        try {
            check(part, copy);
            return false;
        } catch (ActionException e) {
            return true;
        }
    }

    /**
     * The newest message whose part has a schema, if at least half of them have one. Otherwise null: binary data can begin like
     * a prefix by chance.
     */
    private Message example(Part part) {
        Message example = example(part, part::namesPossibleSchema);
        return example != null ? example : example(part, part::namesSchema);
    }

    private Message example(Part part, Predicate<Message> namesSchema) {
        List<Message> all = newest.messages().stream().filter(part::isIn).toList();
        List<Message> withSchema = all.stream().filter(namesSchema).toList();
        return withSchema.isEmpty() || 2 * withSchema.size() < all.size() ? null : withSchema.get(0);
    }

    private void requireKnownFormat() {
        if (newest.messages().isEmpty() && !newest.problems().isEmpty()) {
            throw new ActionException("The console cannot read whether the messages of " + topic + " have a schema. "
                    + newest.problems().get(0));
        }
    }

    private Encoded call(Part part, Function<SchemaEncoder, Encoded> call) {
        String problem;
        try {
            if (loaded == null && encoders != null) {
                loaded = encoders.get();
            }
            Encoded encoded = loaded == null ? null : call.apply(loaded);
            return encoded == null || showsDetails
                    ? encoded
                    : new Encoded("that of the topic", needsRead(), encoded.prefix(), encoded.payload());
        } catch (RuntimeException e) {
            problem = Format.cut(String.valueOf(e.getMessage()), MAX_PROBLEM_CHARS);
        } catch (StackOverflowError e) {
            problem = "It is nested too deeply.";
        }
        throw new ActionException("The " + part.noun + " cannot be sent. "
                + (showsDetails
                        ? problem
                        : "It does not fit the topic's schema, or the registry fails. " + needsRead()));
    }

    private String needsRead() {
        return "The details need Read on " + topic + ".";
    }

    static byte[] join(byte[] prefix, byte[] payload) {
        return ByteBuffer.allocate(prefix.length + payload.length)
                .put(prefix)
                .put(payload)
                .array();
    }
}
