package io.barnabas.message;

import java.util.List;

/**
 * One spec file.
 *
 * @param name the spec's name, such as {@code ProduceRequest}
 * @param apiKey the API's number; the type of a coordinator's record in the specs of Kafka 4; otherwise -1
 * @param root the message itself
 * @param structs every struct inside it, common ones included, each name once
 * @param flexible versions with compact lengths and tagged fields
 * @param latestVersionUnstable whether the last version may still change
 * @param deprecated versions announced to go
 * @param listeners kinds of server that serve the API
 */
record MessageSpec(
        String name,
        Kind kind,
        int apiKey,
        StructSpec root,
        List<StructSpec> structs,
        Versions flexible,
        boolean latestVersionUnstable,
        Versions deprecated,
        List<String> listeners) {

    /** The field with the client's throttle time. */
    static final String THROTTLE_TIME = "ThrottleTimeMs";

    enum Kind {
        REQUEST,
        RESPONSE,
        HEADER,
        DATA
    }

    MessageSpec {
        structs = List.copyOf(structs);
        listeners = List.copyOf(listeners);
    }

    /** Whether this is a response with a throttle time. */
    boolean isThrottled() {
        return kind == Kind.RESPONSE
                && root.fields().stream().anyMatch(field -> field.name().equals(THROTTLE_TIME));
    }

    StructSpec struct(String structName) {
        return structs.stream()
                .filter(struct -> struct.className().equals(structName))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " has no struct " + structName));
    }
}
