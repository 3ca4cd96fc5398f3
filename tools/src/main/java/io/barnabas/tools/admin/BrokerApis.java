package io.barnabas.tools.admin;

import io.barnabas.clients.VersionRange;
import io.barnabas.clients.admin.BrokerApiVersions.ApiVersion;
import io.barnabas.common.Node;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessageType.ListenerType;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import io.barnabas.tools.Tool;
import java.io.PrintStream;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One broker in the result of {@code kafka-broker-api-versions.sh}.
 *
 * @param failure why the broker has not answered, or null
 */
record BrokerApis(Node broker, Collection<ApiVersion> versions, Throwable failure) implements Result {
    /** Leaves out the private APIs, because Apache's command is not told about them, and scripts compare the outputs. */
    private List<ApiVersion> publicVersions() {
        return versions.stream()
                .filter(version -> api(version) == null || !api(version).isPrivate())
                .sorted(Comparator.comparing(ApiVersion::apiKey))
                .toList();
    }

    /** Returns null for an API that this client does not know. */
    private static ApiKeys api(ApiVersion version) {
        return ApiKeys.hasId(version.apiKey()) ? ApiKeys.forId(version.apiKey()) : null;
    }

    private static short newest(ApiKeys api) {
        return api.messageType.latestVersionUnstable()
                ? api.latestVersion()
                : VersionRange.of(api).max();
    }

    /** Returns the highest version that the broker and this client have in common, or -1. */
    private static int usable(ApiVersion version) {
        ApiKeys api = api(version);
        return api == null || newest(api) < version.minVersion() || version.maxVersion() < api.oldestVersion()
                ? -1
                : Math.min(newest(api), version.maxVersion());
    }

    @Override
    public void printText(PrintStream out) {
        if (failure != null) {
            out.print(failureLine());
            return;
        }
        Map<Short, String> lines = new TreeMap<>();
        publicVersions().forEach(version -> lines.put(version.apiKey(), text(version)));
        for (ApiKeys api : ApiKeys.values()) {
            if (api.messageType.listeners().contains(ListenerType.ZK_BROKER)
                    || api.messageType.listeners().contains(ListenerType.BROKER)) {
                lines.putIfAbsent(api.id, api.name + "(" + api.id + "): UNSUPPORTED");
            }
        }
        out.print(broker + " -> (\n\t" + String.join(",\n\t", lines.values()) + "\n)\n");
    }

    String failureLine() {
        return broker + " -> ERROR: " + Tool.kafkaText(failure) + "\n";
    }

    private static String text(ApiVersion version) {
        ApiKeys api = api(version);
        StringBuilder text = new StringBuilder(api == null ? "UNKNOWN" : api.name);
        text.append('(').append(version.apiKey()).append("): ").append(version.minVersion());
        if (version.minVersion() != version.maxVersion()) {
            text.append(" to ").append(version.maxVersion());
        }
        if (usable(version) >= 0) {
            text.append(" [usable: ").append(usable(version)).append(']');
        } else if (api != null) {
            text.append(newest(api) < version.minVersion() ? " [unusable: node too new]" : " [unusable: node too old]");
        }
        return text.toString();
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("brokerId", broker.id())
                .with("host", broker.host())
                .with("port", broker.port())
                .with("rack", broker.rack())
                .with(
                        "error",
                        failure == null ? null : Errors.forException(failure).name())
                .withEach("apis", publicVersions(), version -> new JsonObject()
                        .with("apiKey", version.apiKey())
                        .with("name", api(version) == null ? null : api(version).name)
                        .with("minVersion", version.minVersion())
                        .with("maxVersion", version.maxVersion())
                        .withKnown("usableVersion", usable(version)));
    }
}
