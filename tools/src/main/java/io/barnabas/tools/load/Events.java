package io.barnabas.tools.load;

import io.barnabas.tools.JsonObject;

/** Prints the events of the verifiable commands: one line of JSON per event. */
final class Events {
    private Events() {}

    /** Starts an event with the current time. The caller adds the other fields. */
    static JsonObject now(String name) {
        return new JsonObject().with("timestamp", System.currentTimeMillis()).with("name", name);
    }
}
