package io.barnabas.tools.admin;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.Config;
import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.clients.admin.ConfigResource;
import io.barnabas.clients.admin.DescribeConfigsOptions;
import io.barnabas.common.Node;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.CommandFailure;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the settings of topics, groups, brokers and loggers. */
final class ConfigDescriber {
    private static final int ENTITIES_PER_REQUEST = 500;
    private static final int MAX_TOPIC_NAME_LENGTH = 249;
    private static final Pattern TOPIC_NAME = Pattern.compile("[a-zA-Z0-9._-]+");

    /** The broker with the requested settings does not exist. */
    static final class MissingBrokerException extends CommandFailure {
        private static final long serialVersionUID = 1L;

        MissingBrokerException(String message) {
            super(message);
        }
    }

    private final Admin admin;
    private final PrintStream messages;

    ConfigDescriber(Admin admin, PrintStream messages) {
        this.admin = admin;
        this.messages = messages;
    }

    /**
     * Finds the settings of each entity.
     *
     * @param name the entity; empty for the default of all brokers, null for all entities
     * @param all whether to include default values, too
     */
    void describe(String type, String name, boolean all, Consumer<Result> found)
            throws ExecutionException, InterruptedException {
        if (type.equals(ConfigCommandOptions.GROUPS) && name != null && !all && isUnknownGroup(name)) {
            messages.println("The group '" + name + "' doesn't exist and doesn't have dynamic config.");
            return;
        }
        List<String> names = name == null ? all(type) : List.of(name);
        Map<ConfigResource, CompletableFuture<Config>> asked = Map.of();
        for (int i = 0; i < names.size(); i++) {
            String each = names.get(i);
            try {
                if (i % ENTITIES_PER_REQUEST == 0) {
                    asked = ask(type, names.subList(i, Math.min(names.size(), i + ENTITIES_PER_REQUEST)));
                }
                found.accept(new EntityConfigs(type, each, all, select(asked, type, each, all)));
            } catch (ExecutionException | RuntimeException e) {
                // Apache's command prints the heading before it asks. It also names the entity that has failed.
                messages.println(EntityConfigs.heading(type, each, all));
                throw e;
            }
        }
    }

    private boolean isUnknownGroup(String groupId) throws ExecutionException, InterruptedException {
        return entries(ConfigCommandOptions.GROUPS, groupId, false).isEmpty()
                && !existingGroups().contains(groupId);
    }

    private Set<String> existingGroups() throws ExecutionException, InterruptedException {
        Set<String> ids = new TreeSet<>();
        admin.listGroups().all().get().forEach(group -> ids.add(group.groupId()));
        return ids;
    }

    /** The groups that exist or have settings. */
    private List<String> allGroups() throws ExecutionException, InterruptedException {
        Set<String> ids = existingGroups();
        admin.listConfigResources(ConfigResource.Type.GROUP).get().forEach(group -> ids.add(group.name()));
        // Old clients can commit offsets with an empty group id, which cannot have settings.
        ids.remove("");
        return List.copyOf(ids);
    }

    private List<String> all(String type) throws ExecutionException, InterruptedException {
        if (type.equals(ConfigCommandOptions.GROUPS)) {
            return allGroups();
        }
        List<String> names = new ArrayList<>();
        if (type.equals(ConfigCommandOptions.TOPICS)) {
            names.addAll(new TreeSet<>(admin.listTopics(true).get().keySet()));
            return names;
        }
        Set<Integer> ids = new TreeSet<>();
        admin.describeCluster().get().nodes().forEach(broker -> ids.add(broker.id()));
        ids.forEach(id -> names.add(id.toString()));
        names.add("");
        return names;
    }

    /**
     * The settings of one entity by name: those set for it, or all of them.
     *
     * @param name the empty one for the default of all brokers
     */
    List<ConfigEntry> entries(String type, String name, boolean all) throws ExecutionException, InterruptedException {
        return select(ask(type, List.of(name)), type, name, all);
    }

    private Map<ConfigResource, CompletableFuture<Config>> ask(String type, List<String> names)
            throws ExecutionException, InterruptedException {
        List<ConfigResource> resources = new ArrayList<>();
        for (String name : names) {
            if (!name.isEmpty()) {
                if (type.equals(ConfigCommandOptions.TOPICS)) {
                    throwIfNoTopicName(name);
                } else if (!type.equals(ConfigCommandOptions.GROUPS)) {
                    throwIfNoBroker(name);
                }
            }
            resources.add(resource(type, name));
        }
        return admin.describeConfigs(resources, DescribeConfigsOptions.DEFAULT.includeSynonyms(true));
    }

    private static ConfigResource resource(String type, String name) {
        return new ConfigResource(ConfigCommandOptions.resourceType(type), name);
    }

    private static List<ConfigEntry> select(
            Map<ConfigResource, CompletableFuture<Config>> asked, String type, String name, boolean all)
            throws ExecutionException, InterruptedException {
        Config config = asked.get(resource(type, name)).get();
        ConfigEntry.Source wanted = all ? null : source(type, name);
        List<ConfigEntry> entries = new ArrayList<>();
        for (ConfigEntry entry : config.entries()) {
            if (wanted == null || entry.source() == wanted) {
                entries.add(entry);
            }
        }
        return entries;
    }

    /** Returns the source of the values that are set for exactly this entity; null for loggers, which have no such source. */
    private static ConfigEntry.Source source(String type, String name) {
        return switch (type) {
            case ConfigCommandOptions.TOPICS -> ConfigEntry.Source.DYNAMIC_TOPIC_CONFIG;
            case ConfigCommandOptions.GROUPS -> ConfigEntry.Source.DYNAMIC_GROUP_CONFIG;
            case ConfigCommandOptions.BROKERS ->
                name.isEmpty()
                        ? ConfigEntry.Source.DYNAMIC_DEFAULT_BROKER_CONFIG
                        : ConfigEntry.Source.DYNAMIC_BROKER_CONFIG;
            default -> null;
        };
    }

    private static void throwIfNoTopicName(String name) {
        String what = null;
        if (name.equals(".") || name.equals("..")) {
            what = "'" + name + "' is not allowed";
        } else if (name.length() > MAX_TOPIC_NAME_LENGTH) {
            what = "the length of '" + name + "' is longer than the max allowed length " + MAX_TOPIC_NAME_LENGTH;
        } else if (!TOPIC_NAME.matcher(name).matches()) {
            what = "'" + name + "' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'";
        }
        if (what != null) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception("Topic name is invalid: " + what);
        }
    }

    /** Fails at once for an unknown broker id instead of waiting for that broker. */
    private void throwIfNoBroker(String id) throws ExecutionException, InterruptedException {
        StringJoiner ids = new StringJoiner(", ");
        for (Node broker : admin.describeCluster().get().nodes()) {
            if (broker.idString().equals(Integer.toString(Integer.parseInt(id)))) {
                return;
            }
            ids.add(broker.idString());
        }
        throw new MissingBrokerException("there is no broker " + id + "; those that run: " + ids + ".");
    }
}
