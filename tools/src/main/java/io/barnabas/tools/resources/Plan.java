package io.barnabas.tools.resources;

import io.barnabas.cli.Color;
import io.barnabas.clients.admin.AlterConfigOp;
import io.barnabas.clients.admin.ClientQuotaAlteration;
import io.barnabas.clients.admin.NewTopic;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import io.barnabas.tools.resources.Change.State;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The differences between the files and the cluster. Each list is for one type of request. */
final class Plan implements Result {
    final List<Change<NewTopic>> creations = new ArrayList<>();
    final List<Change<AlterConfigOp>> settings = new ArrayList<>();
    final List<Change<Integer>> partitions = new ArrayList<>();
    final List<Change<Integer>> replicas = new ArrayList<>();
    final List<Change<ClientQuotaAlteration.Op>> quotas = new ArrayList<>();
    final List<Change<AclBinding>> addedAcls = new ArrayList<>();
    final List<Change<AclBinding>> removedAcls = new ArrayList<>();
    final List<Change<Resources.User>> passwords = new ArrayList<>();

    /** What stays although the files do not have it, and what was ignored. A note is no difference. */
    final Set<String> notes = new LinkedHashSet<>();

    Stream<Change<?>> changes() {
        return Stream.<List<? extends Change<?>>>of(
                        creations, settings, partitions, replicas, quotas, addedAcls, removedAcls, passwords)
                .flatMap(List::stream);
    }

    long count(State state) {
        return changes().filter(change -> change.state == state).count();
    }

    /** The number of planned changes that need {@code --allow-dangerous}. */
    long dangers() {
        return changes()
                .filter(change -> change.state == State.PLANNED && change.danger != null)
                .count();
    }

    @Override
    public void printText(PrintStream out) {
        Map<String, List<Change<?>>> bySubject = changes()
                .collect(Collectors.groupingBy(
                        change -> (change.action.isOfTopic() ? "Topic " : "") + change.subject,
                        TreeMap::new,
                        Collectors.toList()));
        bySubject.forEach((subject, changes) -> {
            out.println(subject);
            changes.forEach(change -> print(change, out));
        });
        notes.forEach(note -> out.println("Note: " + note));
        String counts = Stream.of(State.values())
                .filter(state -> count(state) > 0)
                .map(state -> count(state) + " " + state.name().toLowerCase(Locale.ROOT)
                        + (state == State.PLANNED && dangers() > 0 ? " (" + dangers() + " dangerous)" : ""))
                .collect(Collectors.joining(", "));
        out.println(counts.isEmpty() ? "The cluster matches the files." : "Changes: " + counts + ".");
    }

    private static void print(Change<?> change, PrintStream out) {
        out.println("  " + change.text);
        if (change.danger != null) {
            Color.WARNING.println(out, "    DANGEROUS: " + change.danger);
        }
        if (change.reason != null) {
            (change.state == State.MANUAL ? Color.WARNING : Color.BAD)
                    .println(out, "    " + change.state + " (" + change.origin + "): " + change.reason);
        } else if (change.state == State.APPLIED) {
            Color.GOOD.println(out, "    APPLIED");
        }
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("changes", changes().map(Change::json).toList())
                .with("notes", messages(notes));
    }

    static List<JsonObject> messages(Collection<String> lines) {
        return lines.stream()
                .map(line -> new JsonObject().with("message", line))
                .toList();
    }
}
