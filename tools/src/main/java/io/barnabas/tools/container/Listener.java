package io.barnabas.tools.container;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A listener in the settings of a broker.
 *
 * @param name the listener's name in upper case
 * @param protocol the security protocol in upper case
 * @param host empty for all addresses
 * @param isController whether it belongs to a KRaft controller
 */
record Listener(String name, String protocol, String host, boolean isController) {
    /** Includes the listeners of controllers that run elsewhere. Their host is empty. */
    static List<Listener> all(Map<String, String> settings) {
        Map<String, String> protocols = new HashMap<>();
        for (String entry : upperCase(settings.getOrDefault("listener.security.protocol.map", ""))) {
            String[] parts = entry.split("\\s*:\\s*", -1);
            protocols.put(parts[0], parts[parts.length - 1]);
        }
        List<String> controllers = upperCase(settings.getOrDefault("controller.listener.names", "CONTROLLER"));
        Map<String, String> hosts = new LinkedHashMap<>();
        for (String listener : settings.getOrDefault("listeners", "").strip().split("\\s*,\\s*")) {
            String host = listener.replaceAll(".*://|:\\d+$|[\\[\\]]", "");
            hosts.put(
                    listener.split(":", -1)[0].toUpperCase(Locale.ROOT), host.matches("0\\.0\\.0\\.0|::") ? "" : host);
        }
        controllers.forEach(name -> hosts.putIfAbsent(name, ""));
        List<Listener> listeners = new ArrayList<>();
        hosts.forEach((name, host) -> listeners.add(
                new Listener(name, protocols.getOrDefault(name, name), host, controllers.contains(name))));
        return listeners;
    }

    private static List<String> upperCase(String list) {
        return List.of(list.strip().toUpperCase(Locale.ROOT).split("\\s*,\\s*"));
    }

    boolean usesTls() {
        return protocol.equals("SSL") || protocol.equals("SASL_SSL");
    }

    boolean usesSasl() {
        return protocol.startsWith("SASL_");
    }

    boolean isProtected() {
        return usesTls() || usesSasl();
    }

    /** The name of a setting for this listener only. */
    String key(String setting) {
        return ("listener.name." + name + "." + setting).toLowerCase(Locale.ROOT);
    }
}
