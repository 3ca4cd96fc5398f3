package io.barnabas.console.action;

import io.barnabas.console.messages.MessagesPage.Link;
import java.util.List;

/** An action that is not possible. The message is for the user and says what to do. */
class ActionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The pages on which the user can go on. */
    final transient List<Link> links;

    ActionException(String message) {
        this(message, List.of());
    }

    ActionException(String message, List<Link> links) {
        super(message);
        this.links = links;
    }
}
