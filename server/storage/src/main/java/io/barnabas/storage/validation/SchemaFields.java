package io.barnabas.storage.validation;

/** The parts of a topic's records that must begin with a known schema id. */
public enum SchemaFields {
    NONE(false, false),
    KEY(true, false),
    VALUE(false, true),
    KEY_AND_VALUE(true, true);

    private final boolean key;
    private final boolean value;

    SchemaFields(boolean key, boolean value) {
        this.key = key;
        this.value = value;
    }

    public static SchemaFields of(boolean key, boolean value) {
        return key ? (value ? KEY_AND_VALUE : KEY) : (value ? VALUE : NONE);
    }

    boolean key() {
        return key;
    }

    boolean value() {
        return value;
    }
}
