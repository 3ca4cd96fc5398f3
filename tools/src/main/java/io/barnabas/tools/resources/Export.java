package io.barnabas.tools.resources;

import io.barnabas.clients.admin.ConfigEntry;
import io.barnabas.common.Quantities;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.security.scram.ScramMechanism;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a file for each topic and user of a cluster, and lists what the files cannot express. */
final class Export implements Result {
    private static final Pattern KUBERNETES_NAME =
            Pattern.compile("(?=.{1,253}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*");
    private static final Pattern WINDOWS_DEVICE = Pattern.compile("(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");
    private static final int MAX_FILE_NAME_LENGTH = 200;
    private static final int HASH_LENGTH = 12;

    private final Path folder;
    private final ClusterState cluster;
    private final List<String> omitted = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private int users;

    private Export(Path folder, ClusterState cluster) {
        this.folder = folder;
        this.cluster = cluster;
    }

    /** Refuses a folder with YAML files. They would lose their comments, and that of a deleted topic would create the topic again. */
    static void checkIsFree(Path folder) throws IOException {
        if (Files.exists(folder) && !YamlFiles.find(folder).isEmpty()) {
            throw new TerseException(
                    folder + (Files.isDirectory(folder) ? " has YAML files already." : " is not a folder."),
                    "name a new folder, or delete the files of the previous export first.");
        }
    }

    static Export write(Path folder, ClusterState cluster) throws IOException {
        Export export = new Export(Files.createDirectories(folder), cluster);
        for (Map.Entry<String, ClusterState.Topic> topic : cluster.topics.entrySet()) {
            export.writeTopic(topic.getKey(), topic.getValue());
        }
        export.writeUsers();
        return export;
    }

    /**
     * Returns a name that is valid in Kubernetes and on every file system: the name itself, or else a similar one with its hash. It has no
     * capital letters, because Windows and macOS would take {@code Orders} and {@code orders} for one file.
     */
    private static String safeName(String name) {
        if (name.length() <= MAX_FILE_NAME_LENGTH
                && KUBERNETES_NAME.matcher(name).matches()
                && !WINDOWS_DEVICE.matcher(name).matches()) {
            return name;
        }
        String similar = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
        return (similar.substring(0, Math.min(similar.length(), MAX_FILE_NAME_LENGTH)) + "-"
                        + hash.substring(0, HASH_LENGTH))
                .replaceAll("^-+|(?<=-)-", "");
    }

    private void writeResource(String file, String kind, String name, Map<String, Object> spec) throws IOException {
        YamlFiles.write(
                folder.resolve(file + ".yaml"),
                new JsonObject()
                        .with("apiVersion", Resources.API_GROUP + "v1")
                        .with("kind", kind)
                        .with("metadata", Map.of("name", name))
                        .with("spec", spec));
    }

    private void writeTopic(String name, ClusterState.Topic topic) throws IOException {
        String safeName = safeName(name);
        JsonObject spec = safeName.equals(name) ? new JsonObject() : new JsonObject().with("topicName", name);
        spec.with("partitions", topic.partitions()).with("replicas", topic.replicas());
        if (topic.isUneven()) {
            omitted.add("Topic " + name + ": some partitions have more than " + topic.replicas() + " replicas");
        }
        Map<String, Object> config = new TreeMap<>();
        for (ConfigEntry setting : topic.ownSettings()) {
            if (setting.sensitive() || setting.value() == null) {
                omitted.add("Topic " + name + ": " + setting.name() + ", whose value the brokers hide");
            } else if (setting.name().endsWith(".replication.throttled.replicas")) {
                // A reassignment sets and removes these, and they name the brokers of this cluster.
                omitted.add("Topic " + name + ": " + setting.name() + ", which belongs to a reassignment");
            } else {
                config.put(setting.name(), scalar(setting.value()));
            }
        }
        if (!config.isEmpty()) {
            spec.put("config", config);
        }
        writeResource("topics/" + safeName, Resources.TOPIC_KIND, safeName, spec);
    }

    /** A number with many digits stays a string, because some YAML tools round it. */
    private static Object scalar(String value) {
        if (value.matches("0|-?[1-9]\\d{0,14}")) {
            return Long.valueOf(value);
        }
        return value.matches("true|false") ? Boolean.valueOf(value) : value;
    }

    private void writeUsers() throws IOException {
        Map<String, List<AclBinding>> acls = new TreeMap<>();
        for (AclBinding acl : cluster.acls) {
            String principal = acl.entry().principal();
            if (AclRules.fits(acl) && principal.matches("(?s)" + Resources.USER_PREFIX + ".+")) {
                acls.computeIfAbsent(principal.substring(Resources.USER_PREFIX.length()), name -> new ArrayList<>())
                        .add(acl);
            } else {
                omitted.add(principal + ": the ACL " + AclRules.text(acl));
            }
        }
        Set<String> names = new TreeSet<>(acls.keySet());
        names.addAll(cluster.quotas.keySet());
        names.addAll(cluster.credentials.keySet());
        for (String name : names) {
            writeUser(name, acls.getOrDefault(name, List.of()));
        }
        users = names.size();
        cluster.otherQuotas.stream()
                .map(entity -> entity.entries().entrySet().stream()
                        .map(part -> part.getKey() + " " + Objects.requireNonNullElse(part.getValue(), "<default>"))
                        .sorted()
                        .collect(Collectors.joining(" with ", "The quotas of ", "")))
                .sorted()
                .forEach(omitted::add);
        if (!cluster.hasAuthorizer) {
            notes.add("The brokers have no authorizer, so there are no ACLs.");
        }
    }

    private void writeUser(String name, List<AclBinding> acls) throws IOException {
        String principal = Resources.USER_PREFIX + name;
        List<ScramMechanism> mechanisms = cluster.credentials.getOrDefault(name, List.of());
        if (mechanisms.contains(ScramMechanism.SCRAM_SHA_256)) {
            omitted.add(principal + ": the login with SCRAM-SHA-256");
        }
        JsonObject spec = new JsonObject();
        String resourceName = name;
        if (mechanisms.contains(ScramMechanism.SCRAM_SHA_512)) {
            spec.put("authentication", Map.of("type", Resources.SCRAM));
        } else if (name.matches(Resources.TLS_PREFIX + "[^,]+")) {
            spec.put("authentication", Map.of("type", Resources.TLS_EXTERNAL));
            resourceName = name.substring(Resources.TLS_PREFIX.length());
        }
        if (!acls.isEmpty()) {
            spec.put("authorization", new JsonObject().with("type", "simple").with("acls", AclRules.write(acls)));
        }
        Map<String, Object> quotas = quotas(name);
        if (!quotas.isEmpty()) {
            spec.put("quotas", quotas);
        }
        if (!KUBERNETES_NAME.matcher(resourceName).matches()) {
            // A KafkaUser has nothing like topicName.
            notes.add("This command reads the file of " + principal + ", but Kubernetes would refuse the name in it.");
        }
        writeResource("users/" + safeName(name), Resources.USER_KIND, resourceName, spec);
    }

    private Map<String, Object> quotas(String user) {
        Map<String, Double> left = new TreeMap<>(cluster.quotas.getOrDefault(user, Map.of()));
        Map<String, Object> quotas = new LinkedHashMap<>();
        for (Quota quota : Quota.values()) {
            if (left.containsKey(quota.key()) && quota.fits(left.get(quota.key()))) {
                quotas.put(quota.field, new BigDecimal(Quota.text(left.remove(quota.key()))));
            }
        }
        left.forEach((key, value) ->
                omitted.add(Resources.USER_PREFIX + user + ": the quota " + key + "=" + Quota.text(value)));
        return quotas;
    }

    @Override
    public void printText(PrintStream out) {
        out.println("Wrote " + Quantities.count(cluster.topics.size(), "topic") + " and "
                + Quantities.count(users, "user") + " to " + folder + ". Passwords are never exported.");
        if (!omitted.isEmpty()) {
            out.println("The files cannot express:");
            omitted.forEach(line -> out.println("  " + line));
        }
        notes.forEach(note -> out.println("Note: " + note));
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("topicCount", cluster.topics.size())
                .with("userCount", users)
                .with("omitted", Plan.messages(omitted))
                .with("notes", Plan.messages(notes));
    }
}
