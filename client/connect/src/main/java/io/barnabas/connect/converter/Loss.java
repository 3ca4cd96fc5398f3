package io.barnabas.connect.converter;

/**
 * The parts of a record that have no place in Connect's types. The record passes without them, and the log counts it.
 */
public enum Loss {
    UNDECLARED("fields that their schema does not declare", MappingOptions.UNDECLARED_FIELD + "=NAME"),
    BELOW_MILLISECOND("digits below a millisecond", MappingOptions.TIMES_AS_TEXT + "=true"),
    TRAILING_BYTES("bytes that follow the last field of their schema", null);

    final String parts;
    /** The setting that keeps the parts, or null. */
    final String setting;

    Loss(String parts, String setting) {
        this.parts = parts;
        this.setting = setting;
    }
}
