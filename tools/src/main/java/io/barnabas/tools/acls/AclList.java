package io.barnabas.tools.acls;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of {@code --list}.
 *
 * @param principals those whose ACLs are wanted; none for all
 */
record AclList(Collection<AclBinding> acls, List<String> principals) implements Result {
    /** The order of the output. Apache's command has no defined order. */
    private static final Comparator<ResourcePattern> ORDER = Comparator.comparing(ResourcePattern::resourceType)
            .thenComparing(ResourcePattern::patternType)
            .thenComparing(ResourcePattern::name);

    /** Returns the ACLs of the principals, or all if there is no principal, sorted by resource. */
    private List<AclBinding> of(List<String> wanted) {
        return acls.stream()
                .filter(acl -> wanted.isEmpty() || wanted.contains(acl.entry().principal()))
                .sorted(Comparator.comparing(AclBinding::pattern, ORDER))
                .toList();
    }

    @Override
    public void printText(PrintStream out) {
        if (principals.isEmpty()) {
            print(of(principals), out);
        }
        for (String principal : principals) {
            out.println("ACLs for principal `" + principal + "`");
            print(of(List.of(principal)), out);
        }
    }

    private static void print(List<AclBinding> acls, PrintStream out) {
        Map<ResourcePattern, List<AccessControlEntry>> entries = new LinkedHashMap<>();
        for (AclBinding acl : acls) {
            entries.computeIfAbsent(acl.pattern(), pattern -> new ArrayList<>()).add(acl.entry());
        }
        entries.forEach((pattern, ofPattern) ->
                out.println("Current ACLs for resource `" + pattern + "`: \n " + lines(ofPattern) + " \n"));
    }

    @Override
    public JsonObject json() {
        return new JsonObject().withEach("acls", of(principals), AclList::json);
    }

    static JsonObject json(AclBinding acl) {
        return new JsonObject()
                .with("resourceType", acl.pattern().resourceType().name())
                .with("resourceName", acl.pattern().name())
                .with("patternType", acl.pattern().patternType().name())
                .with("principal", acl.entry().principal())
                .with("host", acl.entry().host())
                .with("operation", acl.entry().operation().name())
                .with("permissionType", acl.entry().permissionType().name());
    }

    static String lines(Collection<AccessControlEntry> entries) {
        return String.join("\n", entries.stream().map(entry -> "\t" + entry).toList());
    }
}
