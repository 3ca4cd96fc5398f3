package io.barnabas.feature.group.rules.modern;

import io.barnabas.feature.group.rules.common.GroupLogger;
import io.barnabas.feature.group.rules.common.GroupTimers;
import io.barnabas.feature.group.rules.common.StoredGroups;

/** The parts of a shard that the protocols of Kafka 4's groups share. */
public record ModernParts(
        ModernGroups groups,
        TargetAssignments targets,
        Members members,
        ModernPorts ports,
        GroupTimers timers,
        GroupLogger log) {
    public static ModernParts create(ModernPorts ports, StoredGroups stored, GroupTimers timers, GroupLogger log) {
        ModernGroups groups = new ModernGroups(stored, timers);
        TargetAssignments targets = new TargetAssignments(groups, ports, timers, log);
        return new ModernParts(groups, targets, new Members(groups, ports, targets, timers, log), ports, timers, log);
    }
}
