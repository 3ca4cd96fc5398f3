package io.barnabas.tests.architecture;

import static io.barnabas.tests.architecture.Markdown.code;
import static io.barnabas.tests.architecture.Markdown.row;
import static io.barnabas.tests.architecture.Markdown.table;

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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the keys of all settings. A setting is used if code reads it. Otherwise a trial shows whether it is refused or ignored. */
final class SettingsReference {
    private static final String HEAD =
            """
            # Settings reference

            These are all settings of brokers, topics, groups, quotas and the schema registry. The console's are among the broker's.
            A setting of Apache Kafka has Apache's meaning, unless [Compatibility](../migrate/differences.md#settings) names a difference. The
            name of a setting that only Barnabas has is a link to its guide. The [schema registry](../develop/schema-registry.md) also takes the settings
            of a Kafka client with the prefix `kafkastore.`. A ZooKeeper server has the settings of Apache ZooKeeper.

            - **dynamic**: `kafka-configs.sh` can change it for a single *broker*, or also for the *cluster*.
              [A few changes](../migrate/differences.md#settings-that-change-while-brokers-run) do not take effect at once.
            - **use**: an *ignored* setting is accepted and has [no effect](../migrate/differences.md#settings-without-an-effect). A *refused* one must
              keep its default, or the broker [does not start](../migrate/differences.md#settings-that-prevent-the-start) or rejects the change.
              *Plugins only* means that only the adapters for plugins read it.
            """;
    private static final String TYPE = "type";
    private static final String DEFAULT = "default";
    private static final String VALID = "valid values";
    private static final KafkaConfig BROKER = KafkaConfig.of(Map.of("zookeeper.connect", "localhost:2181"));
    private static final KafkaConfig TIERED = BROKER.with(Map.of("barnabas.tier.url", "s3://bucket/prefix"));

    private final SettingReaders readers = new SettingReaders();
    private final Map<String, String> guides = new TreeMap<>();
    private final StringBuilder page = new StringBuilder(HEAD);
    private String oldPage = "";

    private SettingsReference() throws IOException, ReflectiveOperationException {
        Path docs = Sources.top().resolve("docs");
        for (Path file : Sources.below(docs)) {
            String name = docs.relativize(file).toString().replace('\\', '/');
            if (name.equals("reference/settings.md")) {
                oldPage = Files.readString(file);
            } else if (name.matches("(?!reference/|internals/).*\\.md")) {
                guides.put(name, Files.readString(file));
            }
        }
    }

    static String page() throws IOException, ReflectiveOperationException {
        SettingsReference reference = new SettingsReference();
        reference.addBroker("Broker: settings of Apache Kafka", BrokerConfigDef.DEF);
        reference.addBroker("Broker: settings of Barnabas", BarnabasConfigs.DEF, SchemaConfigs.BROKER);
        reference.addBroker("Broker: not in server.properties", BrokerQuotaConfigs.DEF, EncryptedTopicConfigs.TOPIC);
        reference.addTopic();
        reference.addGroup();
        reference.addQuota();
        reference.addRegistry();
        return reference.page.toString();
    }

    private void addBroker(String heading, ConfigDef... definitions) throws ReflectiveOperationException {
        page.append(table(heading, "setting", TYPE, DEFAULT, VALID, "dynamic", "use"));
        for (ConfigKey<?> key : keys(definitions)) {
            page.append(row(name(key), type(key), value(key), valid(key), dynamic(key), brokerUse(key)));
        }
    }

    private void addTopic() {
        page.append(table("Topic", "setting", TYPE, DEFAULT, VALID, "the broker's default", "use"));
        for (ConfigKey<?> key :
                keys(TopicConfigDef.DEF, SchemaConfigs.TOPIC, DeadLetterConfigs.TOPIC, EncryptedTopicConfigs.TOPIC)) {
            String ofBroker =
                    TopicConfigDef.serverKey(key.name()).map(Markdown::code).orElse("");
            page.append(row(name(key), type(key), value(key), valid(key), ofBroker, topicUse(key)));
        }
    }

    private void addGroup() throws ReflectiveOperationException {
        page.append(table("Group", "setting", TYPE, DEFAULT, VALID, "the broker's default"));
        for (Object each : (List<?>) Internals.get(GroupConfigKey.class, "ALL")) {
            ConfigKey<?> key = (ConfigKey<?>) Internals.get(each, "definition");
            Object ofBroker = Internals.get(each, "brokerKey");
            String valid = ofBroker == null
                    ? valid(key)
                    : code(Internals.get(each, "min")) + " to " + code(Internals.get(each, "max"));
            page.append(row(name(key), type(key), value(key), valid, ofBroker == null ? "" : code(ofBroker)));
        }
    }

    private void addQuota() throws ReflectiveOperationException {
        page.append(table("Quota", "setting", TYPE, "applies to"));
        for (QuotaKey key : QuotaKey.values()) {
            String type = Internals.get(key, "format").toString().toLowerCase(Locale.ROOT);
            page.append(row(code(key), type, key.isForIps() ? "IP addresses" : "users and client ids"));
        }
    }

    private void addRegistry() throws ReflectiveOperationException {
        page.append(table("Schema registry", "setting", TYPE, DEFAULT, VALID, "meaning"));
        Object all = Internals.call(Class.forName("io.barnabas.registry.config.RegistryKeys"), "all");
        for (ConfigKey<?> key : keys((ConfigDef) all)) {
            String meaning = isRefused(key, RegistryConfig::new) ? "**refused**" : key.doc();
            page.append(row(name(key), type(key), value(key), valid(key), meaning));
        }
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
        Map<String, Long> mentions = new TreeMap<>();
        guides.forEach((guide, text) -> mentions.put("[" + code(name) + "](../" + guide + ")", mentions(name, text)));
        // A link stays while its guide names the setting, so that other edits of guides do not make the page stale.
        return mentions.keySet().stream()
                .filter(link -> mentions.get(link) > 0)
                .max(Comparator.<String, Boolean>comparing(oldPage::contains).thenComparing(mentions::get))
                .orElseThrow(() -> new AssertionError("No guide in docs/ explains the setting " + name));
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

    private static String type(ConfigKey<?> key) {
        return key.type().toString().toLowerCase(Locale.ROOT);
    }

    private static String value(ConfigKey<?> key) {
        return key.defaultText() == null ? "" : code(key.defaultText().isEmpty() ? "\"\"" : key.defaultText());
    }

    private static String valid(ConfigKey<?> key) {
        return key.validator().map(Validator::allowed).map(Markdown::code).orElse("");
    }

    private static String dynamic(ConfigKey<?> key) throws ReflectiveOperationException {
        Set<?> classes =
                (Set<?>) Internals.get(Class.forName("io.barnabas.server.config.BrokerChangeRules"), "CLASSES");
        if (!(Boolean) Internals.call(BrokerConfigs.class, "isDynamic", key.name()) || classes.contains(key.name())) {
            return "no";
        }
        return key.dynamicMode() == DynamicMode.PER_BROKER ? "broker" : "cluster";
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
            return "**refused**, except built-in classes";
        }
        return use(plain, setting -> TIERED.with(setting).throwIfRefused());
    }

    private String topicUse(ConfigKey<?> key) {
        return use(key, setting -> TopicConfigs.validate(TIERED, setting));
    }

    private String use(ConfigKey<?> key, Consumer<Map<String, String>> check) {
        Set<String> classes = readers.of(key.name());
        if (!classes.isEmpty()) {
            return classes.stream().allMatch(name -> name.startsWith("io.barnabas.plugins.")) ? "plugins only" : "used";
        }
        return isRefused(key, check) ? "**refused**" : "**ignored**";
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
