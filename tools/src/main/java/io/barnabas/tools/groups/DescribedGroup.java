package io.barnabas.tools.groups;

import io.barnabas.clients.admin.ConsumerGroupDescription;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import io.barnabas.tools.Table;
import java.io.PrintStream;

/**
 * One group in the result of {@code --describe --members} or {@code --describe --state}.
 *
 * @param table the text; null if the command prints none for this group
 */
record DescribedGroup(ConsumerGroupDescription group, boolean withMembers, Table<?> table) implements Result {
    @Override
    public void printText(PrintStream out) {
        if (table != null) {
            out.println(table);
        }
    }

    @Override
    public JsonObject json() {
        return withMembers ? GroupJson.withMembers(group) : GroupJson.of(group);
    }
}
