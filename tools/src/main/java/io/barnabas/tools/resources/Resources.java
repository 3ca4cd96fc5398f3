package io.barnabas.tools.resources;

import io.barnabas.common.InternalTopics;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.metadata.TopicNames;
import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The topics and users that the files describe. */
final class Resources {
    static final String API_GROUP = "kafka.strimzi.io/";
    static final String TOPIC_KIND = "KafkaTopic";
    static final String USER_KIND = "KafkaUser";
    static final String SCRAM = "scram-sha-512";
    static final String TLS_EXTERNAL = "tls-external";
    static final String USER_PREFIX = "User:";

    /** Begins the name of a user who logs in with a certificate. */
    static final String TLS_PREFIX = "CN=";

    /** Stands for a number of partitions or replicas that a file omits. For a new topic, it selects the brokers' default. */
    static final int OMITTED = -1;

    private static final Map<String, String> PREFIX_BY_AUTHENTICATION =
            Map.of(SCRAM, "", "tls", TLS_PREFIX, TLS_EXTERNAL, TLS_PREFIX);
    private static final String OTHER_KINDS = "Kafka(Bridge|Connect|Connector|MirrorMaker2?|NodePool|Rebalance)?";
    private static final Set<String> SPEC_NAMES = Set.of(
            "spec", "topicName", "partitions", "replicas", "config", "authentication", "authorization", "quotas");
    private static final int MAX_MISTAKES = 20;

    record Topic(Origin origin, String name, int partitions, int replicas, Map<String, Setting> config) {}

    record Setting(Origin origin, String value) {}

    /**
     * A user.
     *
     * @param name the name for the brokers, without {@code User:}
     * @param secret where the password is, as {@code NAME/KEY}; null unless the user logs in with SCRAM
     */
    record User(Origin origin, String name, String secret, Map<AclBinding, Origin> acls, Map<Quota, Double> quotas) {
        String principal() {
            return USER_PREFIX + name;
        }
    }

    /** By name, with each period as an underscore, because brokers refuse two topics that differ only in these. */
    private final Map<String, Topic> topics = new LinkedHashMap<>();

    private final Map<String, User> users = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();

    private Resources() {}

    /**
     * Reads a folder with its subfolders, or one file.
     *
     * @throws TerseException with a line for each mistake in the files
     */
    static Resources read(Path path) throws IOException {
        Resources resources = new Resources();
        for (Path file : YamlFiles.find(path)) {
            try {
                YamlReader.read(file).forEach(resources::addOrNoteMistake);
            } catch (TerseException e) {
                resources.mistakes.add(e.getMessage());
            }
        }
        if (!resources.mistakes.isEmpty()) {
            throw new TerseException(resources.mistakes.stream()
                    .limit(MAX_MISTAKES)
                    .collect(Collectors.joining(System.lineSeparator())));
        } else if (resources.topics.isEmpty() && resources.users.isEmpty()) {
            // Otherwise a job that names the wrong folder would report that there are no differences.
            throw new TerseException("There is no KafkaTopic or KafkaUser in a .yaml or .yml file in " + path + ".");
        }
        return resources;
    }

    Collection<Topic> topics() {
        return topics.values();
    }

    Collection<User> users() {
        return users.values();
    }

    /** What was ignored in the files. */
    List<String> notes() {
        return notes;
    }

    private void addOrNoteMistake(YamlNode document) {
        try {
            add(document);
        } catch (TerseException e) {
            mistakes.add(e.getMessage());
        }
    }

    private void add(YamlNode document) {
        if (document.isAbsent()) {
            return;
        }
        // A folder may have other YAML, such as a kustomization, but a mistake in a kind must not go unnoticed.
        boolean isResource = document.isMapping()
                && Stream.of("apiVersion", "kind", "spec").anyMatch(document.fields()::containsKey);
        String kind = isResource ? document.get("kind").text() : "";
        if (kind.equals(TOPIC_KIND)) {
            addTopic(document.origin(), name(document), document.get("spec"));
        } else if (kind.equals(USER_KIND)) {
            addUser(document.origin(), name(document), document.get("spec"));
        } else if (kind.matches("(KafkaTopic|KafkaUser)?List")) {
            document.get("items").items().forEach(this::addOrNoteMistake);
        } else if (isResource
                && document.get("apiVersion").textOr("").startsWith(API_GROUP)
                && !kind.matches(OTHER_KINDS)) {
            throw document.get("kind").mistake("must be KafkaTopic or KafkaUser, but is " + kind + ".");
        } else {
            notes.add(document.origin() + " is ignored, because it is no KafkaTopic or KafkaUser.");
        }
    }

    /** Checks the fields that both kinds have, and returns {@code metadata.name}. */
    private static String name(YamlNode resource) {
        YamlNode version = resource.only("apiVersion", "kind", "metadata", "spec", "status")
                .get("apiVersion");
        if (!version.text().matches(Pattern.quote(API_GROUP) + "v1(alpha1|beta1|beta2)?")) {
            throw version.mistake("must be " + API_GROUP + "v1 or " + API_GROUP + "v1beta2.");
        }
        for (YamlNode field : resource.get("metadata").fields().values()) {
            refuseIfOfSpec(field);
            if (field.isMapping()) {
                // A label or an annotation may have any name, but its value is never a mapping.
                field.fields().values().stream().filter(YamlNode::isMapping).forEach(Resources::refuseIfOfSpec);
            }
        }
        return resource.get("metadata").get("name").nonEmptyText();
    }

    /** Metadata is ignored, so a spec that is indented too far would count as omitted. */
    private static void refuseIfOfSpec(YamlNode field) {
        if (SPEC_NAMES.contains(field.name())) {
            throw field.mistake("is under metadata, but belongs "
                    + (field.name().equals("spec") ? "beside it" : "under spec") + ". Check the indentation.");
        }
    }

    private void addTopic(Origin origin, String resourceName, YamlNode spec) {
        spec.only("topicName", "partitions", "replicas", "config");
        String name = spec.get("topicName").textOr(resourceName);
        if (!TopicNames.isValid(name)) {
            throw origin.mistake(TopicNames.whyInvalid(name) + ".");
        } else if (InternalTopics.contains(name)) {
            throw origin.mistake("The topic " + name + " belongs to the brokers. Remove this resource.");
        }
        Map<String, Setting> config = new TreeMap<>();
        spec.get("config").fields().forEach((key, value) -> config.put(key, setting(value)));
        int partitions = count(spec.get("partitions"), Integer.MAX_VALUE);
        int replicas = count(spec.get("replicas"), Short.MAX_VALUE);
        Topic first = topics.putIfAbsent(name.replace('.', '_'), new Topic(origin, name, partitions, replicas, config));
        if (first != null) {
            throw origin.mistake("The topic " + first.name() + " is already in " + first.origin() + "."
                    + (first.name().equals(name) ? "" : " For brokers, " + name + " collides with that name."));
        }
    }

    private static Setting setting(YamlNode value) {
        return new Setting(
                value.origin(),
                value.isList()
                        ? value.items().stream().map(YamlNode::text).collect(Collectors.joining(","))
                        : value.plainText());
    }

    private static int count(YamlNode value, int max) {
        return value.isAbsent() ? OMITTED : (int) value.wholeNumber(1, max);
    }

    private void addUser(Origin origin, String resourceName, YamlNode spec) {
        spec.only("authentication", "authorization", "quotas");
        YamlNode authentication = spec.get("authentication");
        String prefix =
                authentication.isAbsent() ? "" : authentication.get("type").oneOf(PREFIX_BY_AUTHENTICATION);
        String name = prefix + resourceName;
        String secret = null;
        if (!authentication.isAbsent() && prefix.isEmpty()) {
            secret = secret(authentication.only("type", "password").get("password"), resourceName);
        } else {
            authentication.only("type");
        }
        User user = new User(
                origin, name, secret, acls(spec.get("authorization"), USER_PREFIX + name), quotas(spec.get("quotas")));
        User first = users.putIfAbsent(name, user);
        if (first != null) {
            throw origin.mistake("The user " + name + " is already in " + first.origin() + ".");
        }
    }

    private static String secret(YamlNode password, String resourceName) {
        if (password.isAbsent()) {
            // This is where Strimzi keeps a password that it has generated.
            return resourceName + "/password";
        }
        YamlNode reference = password.only("valueFrom")
                .get("valueFrom")
                .only("secretKeyRef")
                .get("secretKeyRef")
                .only("name", "key", "optional");
        return reference.get("name").nonEmptyText() + "/" + reference.get("key").nonEmptyText();
    }

    private static Map<AclBinding, Origin> acls(YamlNode authorization, String principal) {
        Map<AclBinding, Origin> acls = new LinkedHashMap<>();
        if (!authorization.isAbsent()) {
            YamlNode type = authorization.only("type", "acls").get("type");
            if (!type.text().equals("simple")) {
                throw type.mistake("must be simple.");
            }
            for (YamlNode rule : authorization.get("acls").items()) {
                AclRules.read(rule, principal).forEach(acl -> acls.putIfAbsent(acl, rule.origin()));
            }
        }
        return acls;
    }

    private static Map<Quota, Double> quotas(YamlNode fields) {
        fields.only(Stream.of(Quota.values()).map(quota -> quota.field).toArray(String[]::new));
        Map<Quota, Double> quotas = new EnumMap<>(Quota.class);
        for (Quota quota : Quota.values()) {
            if (fields.fields().containsKey(quota.field)) {
                quotas.put(quota, quota.read(fields.get(quota.field)));
            }
        }
        return quotas;
    }
}
