package io.barnabas.tools.acls;

import io.barnabas.acl.AclDecision;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.Map;

/**
 * The result of {@code --explain}.
 *
 * @param usual the decision for most hosts
 * @param exceptions the hosts with the opposite decision
 */
record AclAnswer(AclExplanation question, AclDecision usual, Map<String, AclDecision> exceptions) implements Result {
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
