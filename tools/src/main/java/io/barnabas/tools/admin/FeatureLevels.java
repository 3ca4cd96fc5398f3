package io.barnabas.tools.admin;

import io.barnabas.clients.admin.FeatureMetadata;
import io.barnabas.clients.admin.FeatureMetadata.LevelRange;
import io.barnabas.server.config.keys.MetadataVersion;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.TreeMap;

/** The result of {@code kafka-features.sh describe}. */
record FeatureLevels(FeatureMetadata features) implements Result {
    private short finalized(String feature) {
        LevelRange levels = features.finalizedFeatures().get(feature);
        return levels == null ? 0 : levels.maxVersion();
    }

    @Override
    public void printText(PrintStream out) {
        String epoch = features.finalizedFeaturesEpoch() < 0 ? "-" : "" + features.finalizedFeaturesEpoch();
        new TreeMap<>(features.supportedFeatures())
                .forEach((feature, supported) -> out.println("Feature: " + feature
                        + "\tSupportedMinVersion: " + text(feature, supported.minVersion())
                        + "\tSupportedMaxVersion: " + text(feature, supported.maxVersion())
                        + "\tFinalizedVersionLevel: " + text(feature, finalized(feature))
                        + "\tEpoch: " + epoch));
    }

    private static String text(String feature, short level) {
        if (!feature.equals(FeatureCommand.METADATA_FEATURE)) {
            return String.valueOf(level);
        }
        for (MetadataVersion version : MetadataVersion.values()) {
            if (level > 0 && version.featureLevel() == level) {
                return version.version();
            }
        }
        return "UNKNOWN [" + level + "]";
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .withKnown("epoch", features.finalizedFeaturesEpoch())
                .withEach("features", new TreeMap<>(features.supportedFeatures()).entrySet(), each -> new JsonObject()
                        .with("feature", each.getKey())
                        .with("minLevel", each.getValue().minVersion())
                        .with("maxLevel", each.getValue().maxVersion())
                        .with("level", finalized(each.getKey())));
    }
}
