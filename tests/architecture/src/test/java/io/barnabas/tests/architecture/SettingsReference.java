package io.barnabas.tests.architecture;

import static io.barnabas.tests.architecture.Markdown.code;
import static io.barnabas.tests.architecture.Markdown.text;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.config.ConfigDef;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.DynamicMode;
import io.barnabas.common.config.Validator;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.registry.config.RegistryConfig;
import io.barnabas.server.config.BrokerConfigs;
import io.barnabas.server.config.GroupConfigKey;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.PluginSetting;
import io.barnabas.server.config.TopicConfigs;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.config.keys.BrokerConfigDef;
import io.barnabas.server.config.keys.BrokerQuotaConfigs;
import io.barnabas.server.config.keys.DeadLetterConfigs;
import io.barnabas.server.config.keys.EncryptedTopicConfigs;
import io.barnabas.server.config.keys.SchemaConfigs;
import io.barnabas.server.config.keys.TopicConfigDef;
import io.barnabas.server.quota.QuotaKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists all settings with their descriptions. A setting is used if code reads it. Otherwise a trial shows whether it is refused or ignored. */
final class SettingsReference {
    private static final String HEAD =
            """
            # Settings reference

            These are all settings of brokers, topics, groups, quotas and the schema registry. A name is a link if a guide says more.
            [Differences from Apache Kafka](../migrate/differences.md) lists the settings that behave differently there. The registry also takes
            the settings of a Kafka client with the prefix `kafkastore.`, and a ZooKeeper server has the settings of Apache ZooKeeper.

            - **Dynamic:** `kafka-configs.sh` can change the setting for one broker, or also for the whole cluster.
            - **Ignored:** the setting is accepted, and has no effect. Its description says what it does in Apache Kafka.
            - **Refused:** the setting must keep its default, or the server does not start or rejects the change.
            - **Plugins only:** only the adapters for plugins read the setting.
            """;
    private static final String REFUSED = "**Refused.**";
    private static final KafkaConfig BROKER = KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181"));
    private static final KafkaConfig TIERED = BROKER.with(Map.of("barnabas.tier.url", "s3://bucket/prefix"));

    private final SettingReaders readers = new SettingReaders();
    private final Map<String, String> guides = new TreeMap<>();
    private final StringBuilder page = new StringBuilder(HEAD);

    private SettingsReference() throws IOException, ReflectiveOperationException {
        Path docs = Sources.top().resolve("docs");
        for (Path file : Sources.below(docs)) {
            String name = docs.relativize(file).toString().replace('\\', '/');
            if (name.matches("(deploy/|develop/|operate/|secure/|repair/(?!alerts|troubleshooting)).*\\.md")) {
                guides.put(name, Files.readString(file));
            }
        }
    }

    static String page() throws IOException, ReflectiveOperationException {
        SettingsReference reference = new SettingsReference();
        reference.addBroker("Broker: settings of Barnabas", BarnabasConfigs.DEF, SchemaConfigs.BROKER);
        reference.addBroker("Broker: settings of Apache Kafka", BrokerConfigDef.DEF);
        reference.addBroker("Broker: not in server.properties", BrokerQuotaConfigs.DEF, EncryptedTopicConfigs.TOPIC);
        reference.addTopic();
        reference.addGroup();
        reference.addQuota();
        reference.addRegistry();
        return reference.page.toString();
    }

    /** Returns the page without its links to guides, which change whenever somebody edits a guide. */
    static String withoutGuides(String page) {
        return page.replaceAll("(?m)^- \\[(`[^`]+`)]\\([^)]+\\)", "- $1");
    }

    private void addBroker(String heading, ConfigDef... definitions) throws ReflectiveOperationException {
        addHeading(heading);
        for (ConfigKey<?> key : keys(definitions)) {
            add(key, brokerUse(key), value(key), valid(key), dynamic(key));
        }
    }

    private void addTopic() {
        addHeading("Topic");
        for (ConfigKey<?> key :
                keys(TopicConfigDef.DEF, SchemaConfigs.TOPIC, DeadLetterConfigs.TOPIC, EncryptedTopicConfigs.TOPIC)) {
            String value = TopicConfigDef.serverKey(key.name())
                    .map(ofBroker -> inherited(key, ofBroker))
                    .orElse(value(key));
            add(key, topicUse(key), value, valid(key));
        }
    }

    private void addGroup() throws ReflectiveOperationException {
        addHeading("Group");
        for (Object each : (List<?>) Internals.get(GroupConfigKey.class, "ALL")) {
            ConfigKey<?> key = (ConfigKey<?>) Internals.get(each, "definition");
            if (Internals.get(each, "brokerKey") instanceof ConfigKey<?> ofBroker) {
                String valid = "Valid: from " + bound(each, "min") + " to " + bound(each, "max") + ".";
                add(key, "", inherited(key, ofBroker.name()), valid);
            } else {
                add(key, "", value(key), valid(key));
            }
        }
    }

    private static String bound(Object groupKey, String field) throws ReflectiveOperationException {
        ConfigKey<?> key = (ConfigKey<?>) Internals.get(groupKey, field);
        return code(key) + " (" + key.defaultText() + ")";
    }

    /** No response of a broker describes a quota, so the descriptions are only in the Javadoc. */
    private void addQuota() throws IOException, ReflectiveOperationException {
        addHeading("Quota");
        String file = "server/broker/src/main/java/" + QuotaKey.class.getName().replace('.', '/') + ".java";
        String source = Files.readString(Sources.top().resolve(file));
        for (QuotaKey key : QuotaKey.values()) {
            Matcher javadoc = Pattern.compile("/\\*\\* (.*) \\*/\\s+" + key.name() + "\\(")
                    .matcher(source);
            assertTrue(javadoc.find(), "QuotaKey." + key.name() + " needs a Javadoc of one line");
            String scope = key.isForIps() ? "For IP addresses." : "For users and client ids.";
            addItem(code(key), text(javadoc.group(1)), type(Internals.get(key, "format")) + " " + scope);
        }
    }

    private void addRegistry() throws ReflectiveOperationException {
        addHeading("Schema registry");
        Object all = Internals.call(Class.forName("io.barnabas.registry.config.RegistryKeys"), "all");
        for (ConfigKey<?> key : keys((ConfigDef) all)) {
            add(key, isRefused(key, RegistryConfig::new) ? REFUSED : "", value(key), valid(key));
        }
    }

    private void addHeading(String heading) {
        page.append("\n## " + heading + "\n\n");
    }

    /** In a table, the longest name and the longest default would leave no room for the descriptions. */
    private void addItem(String name, String meaning, String details) {
        page.append("- " + name + "<br>" + meaning + "<br>" + details + "\n");
    }

    private void add(ConfigKey<?> key, String use, String... facts) {
        String details = Stream.of(facts)
                .filter(fact -> !fact.isEmpty())
                .map(" "::concat)
                .collect(Collectors.joining());
        addItem(name(key), (use + " " + text(key.doc())).strip(), type(key.type()) + details);
    }

    private static List<ConfigKey<?>> keys(ConfigDef... definitions) {
        return Stream.of(definitions)
                .<ConfigKey<?>>flatMap(definition -> definition.keys().values().stream())
                .sorted(Comparator.comparing(ConfigKey::name))
                .toList();
    }

    private String name(ConfigKey<?> key) {
        String name = key.name();
        if (!name.startsWith("barnabas.") && !name.startsWith(SchemaConfigs.PREFIX)) {
            return code(name);
        }
        return guides.entrySet().stream()
                .filter(guide -> mentions(name, guide.getValue()) > 0)
                .max(Comparator.comparing(guide -> mentions(name, guide.getValue())))
                .map(guide -> "[" + code(name) + "](../" + guide.getKey() + ")")
                .orElse(code(name));
    }

    /** A guide may also name a prefix once and then the ends of names, and may explain all settings of TLS together. */
    private static long mentions(String name, String guide) {
        if (name.contains(".ssl.")) {
            return guide.contains("ssl.") ? count(name.substring(0, name.indexOf(".ssl.") + 1), guide) : 0;
        }
        int end = name.lastIndexOf('.') + 1;
        boolean isAbbreviated =
                guide.contains(code(name.substring(0, end))) && guide.contains(code(name.substring(end)));
        return count(name + "(?!\\.?[\\w*])", guide) + (isAbbreviated ? 1 : 0);
    }

    private static long count(String regex, String text) {
        return Pattern.compile("(?<![\\w.])" + regex).matcher(text).results().count();
    }

    private static String type(Object type) {
        return "Type: " + type.toString().toLowerCase(Locale.ROOT) + ".";
    }

    private static String value(ConfigKey<?> key) {
        return key.defaultText() == null ? "" : "Default: " + defaultText(key) + ".";
    }

    private static String inherited(ConfigKey<?> key, String ofBroker) {
        return "Default: the broker's " + code(ofBroker) + ", or else " + defaultText(key) + ".";
    }

    private static String defaultText(ConfigKey<?> key) {
        return key.defaultText().isEmpty() ? "empty" : code(key.defaultText());
    }

    private static String valid(ConfigKey<?> key) {
        return key.validator()
                .map(Validator::allowed)
                .map(allowed -> "Valid: " + code(allowed) + ".")
                .orElse("");
    }

    private static String dynamic(ConfigKey<?> key) throws ReflectiveOperationException {
        Set<?> classes =
                (Set<?>) Internals.get(Class.forName("io.barnabas.server.config.BrokerChangeRules"), "CLASSES");
        if (!(Boolean) Internals.call(BrokerConfigs.class, "isDynamic", key.name()) || classes.contains(key.name())) {
            return "";
        }
        return key.dynamicMode() == DynamicMode.PER_BROKER ? "Dynamic for one broker." : "Dynamic for the cluster.";
    }

    private String brokerUse(ConfigKey<?> key) {
        Optional<ConfigKey<?>> ofTopic = keys(TopicConfigDef.DEF).stream()
                .filter(each -> TopicConfigDef.serverKey(each.name()).equals(Optional.of(key.name())))
                .findFirst();
        if (ofTopic.isPresent()) {
            return topicUse(ofTopic.get());
        }
        // The broker's own clients remove their prefix from the settings of TLS.
        ConfigKey<?> plain = key.named(key.name().replaceFirst("^(barnabas|confluent).*\\.(?=ssl\\.)", ""));
        if (Stream.of(PluginSetting.Kind.values())
                .anyMatch(kind -> kind.key().equals(plain.name()) && !kind.isSupported())) {
            return "**Refused,** except for built-in classes.";
        }
        return use(plain, setting -> TIERED.with(setting).throwIfRefused());
    }

    private String topicUse(ConfigKey<?> key) {
        return use(key, setting -> TopicConfigs.validate(TIERED, setting));
    }

    private String use(ConfigKey<?> key, Consumer<Map<String, String>> check) {
        Set<String> classes = readers.of(key.name());
        if (!classes.isEmpty()) {
            return classes.stream().allMatch(name -> name.startsWith("io.barnabas.plugins."))
                    ? "**Plugins only.**"
                    : "";
        }
        return isRefused(key, check) ? REFUSED : "**Ignored.**";
    }

    private static boolean isRefused(ConfigKey<?> key, Consumer<Map<String, String>> check) {
        // "broker" is a valid value of process.roles, and of any setting that takes free text.
        String other = key.defaultValue() instanceof Boolean isOn ? String.valueOf(!isOn) : "broker";
        return !fails(() -> key.parse(other)) && fails(() -> check.accept(Map.of(key.name(), other)));
    }

    private static boolean fails(Runnable check) {
        try {
            check.run();
            return false;
        } catch (ConfigException | ApiException e) {
            return true;
        }
    }
}
