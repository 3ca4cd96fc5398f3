package io.barnabas.feature.group.rules.consumer;

import io.barnabas.feature.group.rules.common.AppendErrors;
import io.barnabas.feature.group.rules.common.GroupDecision;
import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.modern.ModernGroup;
import io.barnabas.feature.group.rules.modern.ModernGroup.RegexSearch;
import io.barnabas.feature.group.rules.modern.ModernGroups;
import io.barnabas.feature.group.rules.modern.ModernPorts;
import io.barnabas.feature.group.rules.modern.ModernRecords;
import io.barnabas.feature.group.rules.modern.TargetAssignments;
import io.barnabas.metadata.MetadataImage;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the topics of regular expressions up to date. The shard does not match them itself: that can take long, and it needs the
 * permissions of a member. So it requests the matching in the outcome of a heartbeat.
 */
final class RegexSubscriptions {
    private static final long MIN_INTERVAL_MS = 1_000;

    private final ModernGroups groups;
    private final ModernPorts ports;
    private final GroupLogger log;

    RegexSubscriptions(ModernGroups groups, ModernPorts ports, GroupLogger log) {
        this.groups = groups;
        this.ports = ports;
        this.log = log;
    }

    /** Returns the expression of a member if it should be resolved now, otherwise null. */
    @Nullable
    String toResolve(ModernGroup group, String regex, long nowMs) {
        if (regex.isEmpty()) {
            return null;
        }
        MetadataImage image = ports.metadata().get();
        RegexSearch last = group.regexSearches().get(regex);
        if (last != null) {
            long intervalMs = last.topicsVersion() == image.topicsVersion()
                    ? ports.limits().regexRefreshMs()
                    : MIN_INTERVAL_MS;
            if (Math.abs(nowMs - last.startedMs()) < intervalMs) {
                return null;
            }
        }
        if (!TargetAssignments.isComplete(image)) {
            return null;
        }
        if (group.hasSubscribers(regex)) {
            group.regexSearches().put(regex, new RegexSearch(nowMs, -1));
        }
        return regex;
    }

    /**
     * Writes the topics that an expression has matched, if they have changed.
     *
     * @param topicsVersion the version of the image in which the topics were found
     */
    void onResolved(GroupDecision decision, String groupId, String regex, Set<String> topics, long topicsVersion) {
        ModernGroup group = groups.find(groupId);
        if (group == null || !group.hasSubscribers(regex)) {
            return;
        }
        RegexSearch last = group.regexSearches().get(regex);
        if (last != null && last.topicsVersion() > topicsVersion) {
            return;
        }
        group.regexSearches().put(regex, new RegexSearch(decision.nowMs(), topicsVersion));
        if (!topics.equals(group.topicsOf(regex))) {
            decision.write(
                    List.of(
                            ModernRecords.regex(group, regex, topics, decision.nowMs()),
                            ModernRecords.nextEpoch(group)),
                    () -> log.info("The expression {} of group {} matches {} topics", regex, groupId, topics.size()),
                    error -> {
                        log.warn(
                                "Failed to write the topics of expression {} of group {}: {}",
                                regex,
                                groupId,
                                AppendErrors.explain(error));
                        group.regexSearches().replace(regex, new RegexSearch(decision.nowMs(), -1));
                    });
        }
    }
}
