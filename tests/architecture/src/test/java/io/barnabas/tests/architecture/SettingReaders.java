package io.barnabas.tests.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import io.barnabas.common.config.ConfigKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the classes of a broker that read a setting: through the constant of its key, or by its name. Code that only defines,
 * lists or validates settings does not count.
 */
final class SettingReaders {
    private static final Pattern BROKER = Pattern.compile(
            "io\\.barnabas\\.(common|coordination|metadata|storage|server|feature|tier|plugins|console)\\..*");
    private static final Pattern ONLY_CHECKS = Pattern.compile(
            ".*\\.(config\\.keys\\..*|ConfigAdvice.*|BrokerChangeRules.*|(Broker|Group|Tier)Rules\\.(throwIf|addRefusals).*)");
    /** These classes name settings in messages and lists. */
    private static final Pattern ONLY_NAMES =
            Pattern.compile(".*\\.(console\\..*|\\w+Rules|TopicConfigs|TopicConfigOrder|ConfigSynonyms)");

    /** The code puts these names together, so only their ends can be found. */
    private static final Map<String, String> ENDS = Map.of(
            "compression.gzip.level", ".level",
            "compression.lz4.level", ".level",
            "compression.zstd.level", ".level",
            "sasl.jaas.config", ".sasl.jaas.config");

    private final Map<String, Set<String>> readers = new HashMap<>();

    SettingReaders() throws IOException, ReflectiveOperationException {
        for (JavaClass type : ProductClasses.ALL) {
            String name = type.getName();
            if (!BROKER.matcher(name).matches() || ONLY_CHECKS.matcher(name).matches()) {
                continue;
            }
            for (JavaFieldAccess access : type.getFieldAccessesFromSelf()) {
                if (access.getTargetOwner().getPackageName().endsWith(".config.keys")
                        && !ONLY_CHECKS
                                .matcher(access.getOrigin().getFullName())
                                .matches()) {
                    Object constant = Internals.get(access.getTargetOwner().reflect(), access.getName());
                    for (Object each : constant instanceof List<?> list ? list : List.of(constant)) {
                        if (each instanceof ConfigKey<?> key) {
                            add(key.name(), name);
                        }
                    }
                }
            }
            if (!ONLY_NAMES.matcher(name).matches()) {
                ProductClasses.strings(type).forEach(text -> add(text, name));
            }
        }
    }

    private void add(String setting, String reader) {
        readers.computeIfAbsent(setting, first -> new HashSet<>()).add(reader);
    }

    /** The names of the classes that read a setting. */
    Set<String> of(String setting) {
        return readers.getOrDefault(ENDS.getOrDefault(setting, setting), Set.of());
    }
}
