package io.barnabas.schema.protobuf;

/** Names that Protobuf derives from the name of a field. */
final class ProtobufNames {
    private ProtobufNames() {}

    /** The name of a field in JSON: without underscores, and with a capital letter after each. */
    static String json(String name) {
        StringBuilder json = new StringBuilder(name.length());
        boolean isAfterUnderscore = false;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '_') {
                json.append(isAfterUnderscore && c >= 'a' && c <= 'z' ? (char) (c - 'a' + 'A') : c);
            }
            isAfterUnderscore = c == '_';
        }
        return json.toString();
    }

    /** The name of the message for the entries of a map. */
    static String mapEntry(String name) {
        return json("_" + name) + "Entry";
    }
}
