package io.barnabas.tools.resources;

import io.barnabas.tools.JsonObject;

/**
 * A difference between the files and the cluster, and what has become of it.
 *
 * @param <T> the type of the value that a request needs for this change
 */
final class Change<T> {
    enum Action {
        CREATE_TOPIC,
        SET_CONFIG,
        SET_PARTITIONS,
        SET_REPLICAS,
        SET_QUOTA,
        ADD_ACL,
        REMOVE_ACL,
        SET_PASSWORD;

        boolean isOfTopic() {
            return compareTo(SET_REPLICAS) <= 0;
        }
    }

    enum State {
        /** Not done yet. */
        PLANNED,
        /** Left to the operator. The other changes are applied all the same. */
        MANUAL,
        /** Forbidden or invalid. Nothing at all is applied. */
        REFUSED,
        APPLIED,
        FAILED
    }

    final Action action;

    /** The name of the topic, or the principal of the user. */
    final String subject;

    final Origin origin;
    final String text;
    final T value;

    /** The fields of the JSON that only this action has. */
    final JsonObject details = new JsonObject();

    /** The harm that the change can do, or null. */
    String danger;

    State state = State.PLANNED;

    /** Why the change is MANUAL, REFUSED or FAILED. Otherwise null. */
    String reason;

    Change(Action action, String subject, Origin origin, String text, T value) {
        this.action = action;
        this.subject = subject;
        this.origin = origin;
        this.text = text;
        this.value = value;
    }

    void stop(State newState, String why) {
        state = newState;
        reason = why;
    }

    JsonObject json() {
        JsonObject json = new JsonObject().with("action", action.name());
        json.with(action.isOfTopic() ? "topic" : "principal", subject).putAll(details);
        return json.with("state", state.name())
                .with("reason", reason)
                .with("danger", danger)
                .with("file", origin.file().toString())
                .with("line", origin.line());
    }
}
