package io.barnabas.tools.doctor;

import io.barnabas.cli.Color;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.List;

/** The result of the {@link Preflight}. */
record Readiness(List<NamedFinding> checks) implements Result {
    boolean passed() {
        return checks.stream().noneMatch(each -> each.finding().failed());
    }

    /** Prints the obstacles last, where the operator looks first. */
    @Override
    public void printText(PrintStream out) {
        checks.stream().filter(each -> !each.finding().failed()).forEach(each -> each.print(out));
        out.println();
        if (passed()) {
            Color.GOOD.println(out, "ready");
        } else {
            Color.BAD.println(out, "not ready:");
        }
        checks.stream().filter(each -> each.finding().failed()).forEach(each -> each.print(out));
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("passed", passed())
                .with("checks", checks.stream().map(NamedFinding::json).toList());
    }
}
