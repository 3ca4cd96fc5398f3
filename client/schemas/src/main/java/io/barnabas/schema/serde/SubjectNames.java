package io.barnabas.schema.serde;

/** The subject under which a schema of keys or values is registered. */
public enum SubjectNames {
    /** One schema for each topic: {@code TOPIC-key} and {@code TOPIC-value}. */
    TOPIC,
    /** The full name of the record, for topics with several types. */
    RECORD,
    /** The topic and the full name of the record. */
    TOPIC_RECORD;

    private static final String SUFFIX = "NameStrategy";

    /**
     * The strategy with the class name that is used for Confluent's clients.
     *
     * @param className null for the default
     * @throws IllegalArgumentException if there is none
     */
    public static SubjectNames named(String className) {
        if (className == null) {
            return TOPIC;
        }
        return switch (className.substring(className.lastIndexOf('.') + 1)) {
            case "Topic" + SUFFIX -> TOPIC;
            case "Record" + SUFFIX -> RECORD;
            case "TopicRecord" + SUFFIX -> TOPIC_RECORD;
            default ->
                throw new IllegalArgumentException(className
                        + " is not supported. Use TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy");
        };
    }

    /** @param typeName the full name of the record */
    public String subject(String topic, boolean isKey, String typeName) {
        return switch (this) {
            case TOPIC -> topic + (isKey ? "-key" : "-value");
            case RECORD -> typeName;
            case TOPIC_RECORD -> topic + "-" + typeName;
        };
    }

    /** The subject of a record whose schema is not known yet. Null if the subject is named after the schema. */
    public String ofRecord(String topic, boolean isKey) {
        return this == TOPIC ? subject(topic, isKey, null) : null;
    }
}
