package io.barnabas.console.topics;

import io.barnabas.common.config.ConfigKey;
import io.barnabas.common.config.ConfigType;
import io.barnabas.console.access.User;
import io.barnabas.console.cluster.TopicSettings;
import io.barnabas.console.cluster.TopicSettings.Setting;
import io.barnabas.console.page.SettingText;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.TopicTab;
import io.barnabas.http.Request;
import io.barnabas.metadata.TopicImage;
import io.barnabas.server.config.ConfigSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * All settings of a topic, with their defaults.
 *
 * @param defaults returns the default settings of topics on this broker
 */
public record SettingsTab(TopicSettings settings, Supplier<Map<String, String>> defaults) implements TopicPage.Reader {
    /** A setting, with its default as text. */
    public record Row(ConfigKey<?> key, Setting setting, String byDefault) {
        public String name() {
            return key.name();
        }

        public String valueInWords() {
            return SettingText.of(name(), setting.value());
        }

        public String defaultInWords() {
            return SettingText.of(name(), byDefault);
        }

        /** The source of the value; null for the built-in default. */
        public String setFor() {
            return setting.source() == ConfigSource.DEFAULT_CONFIG.id() ? null : setting.setFor();
        }

        public boolean isBoolean() {
            return key.type() == ConfigType.BOOLEAN;
        }

        /** The label of the field with the new value. */
        public String label() {
            return name().endsWith(".ms")
                    ? "For example 7 days, or milliseconds"
                    : name().endsWith(".bytes") ? "For example 10 MB, or bytes" : "New value";
        }
    }

    /**
     * The content of the page.
     *
     * @param rows empty if the settings cannot be read
     */
    public record Settings(Sorting<Row> by, List<Row> rows) {}

    @Override
    public Settings read(TopicImage topic, Request request, User user) {
        Map<String, Setting> described = settings.request(topic.name()).join().stream()
                .collect(Collectors.toMap(Setting::name, Function.identity()));
        Sorting<Row> by = new Sorting<Row>(
                        request.parameter(Sorting.SORT),
                        value -> TopicTab.SETTINGS.address(topic.name(), Sorting.SORT, value))
                .text("name", Row::name)
                .text("value", row -> sortable(row.setting().value()))
                .text("default", row -> sortable(row.byDefault()))
                .text("source", Row::setFor);
        Map<String, String> ofBroker = defaults.get();
        // A broker describes the settings that Apache Kafka lacks only if they are set.
        List<Row> rows = TopicSettings.KEYS.values().stream()
                .map(key -> {
                    String byDefault = TopicSettings.defaultOf(key.name(), ofBroker);
                    Setting unset = new Setting(key.name(), byDefault, ConfigSource.DEFAULT_CONFIG.id());
                    return new Row(key, described.getOrDefault(key.name(), unset), byDefault);
                })
                .sorted(Comparator.comparing((Row row) -> !row.setting().isOfTopic())
                        .thenComparing(Row::name))
                .toList();
        return new Settings(by, described.isEmpty() ? List.of() : by.sort(rows));
    }

    /** Pads whole numbers to the digits of a long, so that 9 comes before 10. */
    private static String sortable(String value) {
        return value != null && value.matches("[0-9]{1,19}") ? "0".repeat(19 - value.length()) + value : value;
    }
}
