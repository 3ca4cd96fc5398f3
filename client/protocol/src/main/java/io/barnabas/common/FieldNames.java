package io.barnabas.common;

/**
 * The names of an object's fields, where a schema declares other names than its JSON has. Protobuf's {@code order_id} is
 * {@code orderId} in JSON. The interface is in this module because the console loads the implementation with a class loader of its own.
 */
public interface FieldNames {
    /** For data whose fields have only one name. */
    FieldNames NONE = new FieldNames() {
        @Override
        public String inJson(String name) {
            return name;
        }

        @Override
        public FieldNames inside(String name) {
            return this;
        }
    };

    /** A decoder that knows the names of what it decodes. */
    interface Source {
        /** @param data a key or value with the prefix that names its schema */
        FieldNames namesOf(String subject, byte[] data);
    }

    /** The name in JSON of the field with this declared name. Any other name stays as it is. */
    String inJson(String name);

    /** The names inside the member with this name in JSON, or inside its elements if it is a list. */
    FieldNames inside(String name);
}
