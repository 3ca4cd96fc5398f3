package io.barnabas.tools.groups;

import io.barnabas.clients.admin.ConsumerGroupListing;
import io.barnabas.clients.admin.ConsumerGroupState;
import io.barnabas.clients.admin.GroupType;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * The result of {@code --list}.
 *
 * @param text prints the groups, because each command has other columns
 */
record GroupList(Collection<ConsumerGroupListing> groups, Consumer<PrintStream> text) implements Result {
    @Override
    public void printText(PrintStream out) {
        text.accept(out);
    }

    /** Returns a group's type. Brokers that send none have only classic groups. */
    static GroupType typeOf(ConsumerGroupListing group) {
        return group.type().orElse(GroupType.CLASSIC);
    }

    @Override
    public JsonObject json() {
        return new JsonObject().withEach("groups", groups, group -> new JsonObject()
                .with("group", group.groupId())
                .with("type", typeOf(group).name())
                .with("state", group.state().map(ConsumerGroupState::name).orElse(null))
                .with("protocol", group.protocol().isEmpty() ? null : group.protocol()));
    }
}
