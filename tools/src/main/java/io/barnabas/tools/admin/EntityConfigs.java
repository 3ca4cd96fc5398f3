package io.barnabas.tools.admin;

import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;
import java.util.StringJoiner;

/**
 * The settings of one topic, group, broker or broker's loggers in the result of {@code kafka-configs.sh --describe}.
 *
 * @param type the entity type as it is written on the command line
 * @param name empty for the default of all brokers
 * @param all whether the entries include the inherited ones
 */
record EntityConfigs(String type, String name, boolean all, List<ConfigEntry> entries) implements Result {
    static String heading(String type, String name, boolean all) {
        String one = type.substring(0, type.length() - 1);
        return name.isEmpty()
                ? "Default configs for " + type + " in the cluster are:"
                : (all ? "All" : "Dynamic") + " configs for " + one + " " + name + " are:";
    }

    @Override
    public void printText(PrintStream out) {
        out.println(heading(type, name, all));
        for (ConfigEntry entry : entries) {
            StringJoiner synonyms = new StringJoiner(", ", "{", "}");
            for (ConfigEntry.Synonym synonym : entry.synonyms()) {
                synonyms.add(synonym.source() + ":" + synonym.name() + "=" + synonym.value());
            }
            out.println("  " + entry.name() + "=" + entry.value() + " sensitive=" + entry.sensitive() + " synonyms="
                    + synonyms);
        }
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("entityType", ConfigCommandOptions.resourceType(type).name())
                .with("name", name.isEmpty() ? null : name)
                .withEach("configs", entries, entry -> setting(entry.name(), entry.value(), entry.source())
                        .with("sensitive", entry.sensitive())
                        .withEach(
                                "synonyms",
                                entry.synonyms(),
                                each -> setting(each.name(), each.value(), each.source())));
    }

    /** Brokers send null as the value of a secret. */
    private static JsonObject setting(String name, String value, ConfigEntry.Source source) {
        return new JsonObject().with("name", name).with("value", value).with("source", source.name());
    }
}
