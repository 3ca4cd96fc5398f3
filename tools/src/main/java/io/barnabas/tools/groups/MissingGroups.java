package io.barnabas.tools.groups;

import io.barnabas.cli.Spelling;
import io.barnabas.common.ShellWord;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.Hints;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Suggests existing groups for names that do not exist. */
final class MissingGroups {
    private MissingGroups() {}

    /** Returns a hint for each missing group. Groups without a similar name share one hint. */
    static Collection<String> hints(Collection<String> missing, GroupLister lister) throws InterruptedException {
        if (missing.isEmpty()) {
            return List.of();
        }
        Collection<String> known = lister.all();
        Set<String> hints = new LinkedHashSet<>();
        for (String group : missing) {
            String meant = Spelling.nearest(group, known);
            if (group.indexOf(',') > 0) {
                hints.add("several groups are given as --group "
                        + Stream.of(group.split(",")).map(ShellWord::quote).collect(Collectors.joining(" --group "))
                        + ".");
            } else {
                hints.add(
                        meant == null
                                ? Hints.of(Errors.GROUP_ID_NOT_FOUND)
                                : "did you mean the group '" + meant + "'?");
            }
        }
        return hints;
    }
}
