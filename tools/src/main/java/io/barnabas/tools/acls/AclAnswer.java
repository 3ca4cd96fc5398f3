package io.barnabas.tools.acls;

import io.barnabas.acl.AclDecision;
import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of {@code --explain}.
 *
 * @param usual the decision for most hosts
 * @param exceptions the hosts with the opposite decision
 */
record AclAnswer(AclExplanation question, AclDecision usual, Map<String, AclDecision> exceptions) implements Result {
    /** A host that no ACL names. */
    private static final String OTHER_HOST = "";

    /** The answer for most hosts, and for each host with another one. */
    static AclAnswer to(AclExplanation question, Acls acls) {
        AclDecision usual = question.decide(acls, OTHER_HOST);
        Map<String, AclDecision> exceptions = new LinkedHashMap<>();
        Set<String> hosts = new TreeSet<>();
        acls.matching(question.relevant()).forEach(acl -> hosts.add(acl.entry().host()));
        hosts.remove(AccessControlEntry.ANY_HOST);
        for (String host : hosts) {
            AclDecision there = question.decide(acls, host);
            if (there.isAllowed(false) != usual.isAllowed(false)) {
                exceptions.put(host, there);
            }
        }
        return new AclAnswer(question, usual, exceptions);
    }

    @Override
    public void printText(PrintStream out) {
        out.println(question.principal() + " " + verdict(usual) + " "
                + question.operation().title() + " " + question.type().title() + " " + question.name() + ".");
        out.println(reason(usual));
        exceptions.forEach(
                (host, there) -> out.println("From host " + host + " it " + verdict(there) + ". " + reason(there)));
        out.println("A principal in super.users of the brokers may do everything.");
    }

    private static String verdict(AclDecision decision) {
        return decision.isAllowed(false) ? "may" : "may not";
    }

    private static String reason(AclDecision decision) {
        return switch (decision.outcome()) {
            case ALLOWED, DENIED ->
                "This ACL decides: " + decision.acl().entry() + " of `"
                        + decision.acl().pattern() + "`.";
            case NOT_ALLOWED -> "There are ACLs for this resource, but none of them allows it.";
            case NO_ACLS ->
                "There is no ACL for this resource. Brokers with allow.everyone.if.no.acl.found=true allow it.";
        };
    }

    @Override
    public JsonObject json() {
        JsonObject asked = new JsonObject()
                .with("principal", question.principal())
                .with("operation", question.operation().name())
                .with("resourceType", question.type().name())
                .with("resourceName", question.name());
        return with(asked, usual)
                .withEach(
                        "hostExceptions",
                        exceptions.entrySet(),
                        each -> with(new JsonObject().with("host", each.getKey()), each.getValue()));
    }

    /** Without ACLs, a setting of the brokers decides, which this command does not know. */
    private static JsonObject with(JsonObject object, AclDecision decision) {
        return object.with(
                        "allowed", decision.outcome() == AclDecision.Outcome.NO_ACLS ? null : decision.isAllowed(false))
                .with("outcome", decision.outcome().name())
                .with("acl", decision.acl() == null ? null : AclList.json(decision.acl()));
    }
}
