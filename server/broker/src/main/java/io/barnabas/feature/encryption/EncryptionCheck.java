package io.barnabas.feature.encryption;

import io.barnabas.coordination.EncryptionRules;
import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import io.barnabas.server.handler.ConfigCheck;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Refuses a change of {@code barnabas.encryption} that the cluster cannot follow, and tiered storage for an encrypted topic. */
public record EncryptionCheck(EncryptionRules rules) implements ConfigCheck {
    /** Whether the request names one of the settings. Only such a request turns it on, also with AlterConfigs. */
    @Override
    public boolean appliesTo(ConfigEntity entity, Set<String> keys) {
        return keys.contains(EncryptionRules.SETTING) || keys.contains(Tiering.TOPIC_SETTING);
    }

    @Override
    public CompletableFuture<Void> check(ConfigEntity entity, Map<String, String> before, Map<String, String> after) {
        return rules.checkChange(entity, before, after);
    }
}
