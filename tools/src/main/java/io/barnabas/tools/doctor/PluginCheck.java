package io.barnabas.tools.doctor;

import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.common.config.Password;
import io.barnabas.common.config.PluginAdapters;
import io.barnabas.common.security.SaslLogins;
import io.barnabas.common.security.jaas.JaasConfig;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.Listener;
import io.barnabas.server.config.ListenerSettings;
import io.barnabas.server.config.PluginInspector;
import io.barnabas.server.config.PluginSetting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Reports on the class of each plugin. Only configuration providers have run, because the settings cannot be read without them. */
record PluginCheck(KafkaConfig config, List<Finding> findings) {
    private static final String SECTION = "KafkaServer";

    void run() {
        ConfigProviders.plugins(config.originals())
                .forEach((setting, className) -> findings.add(Finding.ok(className + " of " + setting + " works")));
        for (PluginSetting plugin : PluginSetting.of(config)) {
            if (plugin.kind().isSupported()) {
                report(plugin.name(), plugin.className(), inspector -> inspector.inspect(plugin, config));
            }
        }
        Set<String> sections = new TreeSet<>();
        for (Listener listener : config.listeners().listeners()) {
            if (listener.securityProtocol().usesSasl()) {
                sections.addAll(List.of(SECTION, listener.name().toLowerCase(Locale.ROOT) + "." + SECTION));
                config.originals().forEach((name, value) -> {
                    if (name.startsWith(ListenerSettings.prefix(listener.name()))
                            && name.endsWith(".sasl.jaas.config")) {
                        loginModule(
                                name,
                                JaasConfig.parse(name, new Password(value)).loginModule());
                    }
                });
            }
        }
        for (String section : sections) {
            JaasConfig.loginModules(section).forEach(module -> loginModule("the JAAS section " + section, module));
        }
    }

    private void loginModule(String source, String className) {
        if (!SaslLogins.isBuiltIn(className)) {
            report(source, className, inspector -> inspector.inspectLoginModule(source, className));
        }
    }

    private void report(String setting, String className, Function<PluginInspector, Optional<String>> inspect) {
        String plugin = className + " of " + setting;
        if (!PluginAdapters.areAvailable()) {
            // The check of the settings or of the listeners says how to install them.
            findings.add(Finding.skipped(plugin + " was not checked: its jar or Apache Kafka's jars are missing"));
            return;
        }
        try {
            findings.add(inspect.apply(PluginAdapters.find(PluginInspector.class, setting, className))
                    .map(error -> Finding.warn(
                            plugin + " refers to a class that cannot be loaded: " + error,
                            "Put the jars that it needs in libs/ or on CLASSPATH."))
                    .orElse(Finding.ok(plugin + " can be loaded")));
        } catch (ConfigException e) {
            findings.add(Finding.fail(e.explanation()));
        }
    }
}
