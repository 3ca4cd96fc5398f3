package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.model.Mode;
import io.barnabas.registry.service.RegistryError;
import io.barnabas.registry.service.RegistryException;
import io.barnabas.registry.service.Settings;

/** Routes below {@code /config} and {@code /mode}. */
final class SettingRoutes {
    private static final String INHERIT = "defaultToGlobal";

    private final Settings settings;
    private final LeaderGate leader;

    SettingRoutes(Settings settings, LeaderGate leader) {
        this.settings = settings;
        this.leader = leader;
    }

    void addTo(Router router) {
        for (String scope : new String[] {"", "/*"}) {
            router.add(
                    "GET",
                    "/config" + scope,
                    call -> ApiResponse.json(settings.config(call.scope(), call.flag(INHERIT))));
            router.add("PUT", "/config" + scope, leader.only(this::changeConfig));
            router.add(
                    "DELETE",
                    "/config" + scope,
                    leader.only(call -> ApiResponse.json(settings.deleteConfig(call.scope()))));
            router.add("GET", "/mode" + scope, call -> mode(settings.mode(call.scope(), call.flag(INHERIT))));
            router.add("PUT", "/mode" + scope, leader.only(this::changeMode));
            router.add("DELETE", "/mode" + scope, leader.only(call -> mode(settings.deleteMode(call.scope()))));
        }
    }

    private ApiResponse changeConfig(Call call) {
        return ApiResponse.json(settings.changeConfig(call.scope(), call.content()));
    }

    private ApiResponse changeMode(Call call) {
        ObjectNode request = call.content();
        if (!request.isEmpty() && !request.has("mode")) {
            // A request without a mode clears it. A misspelled key must not make a read-only registry writable.
            throw new RegistryException(RegistryError.INVALID_MODE, "The request has fields, but not the field 'mode'");
        }
        settings.changeMode(call.scope(), request.path("mode").asText(null), call.flag("force"));
        return ApiResponse.json(request.retain("mode"));
    }

    private static ApiResponse mode(Mode mode) {
        return ApiResponse.json(SchemaJson.object().put("mode", mode.name()));
    }
}
