package io.barnabas.tools.doctor;

import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The result of the doctor's steps. */
record Checkup(List<NamedFinding> checks, boolean hasRoundTrip) implements Result {
    /** Runs the steps. It prints each finding at once, because a later step can wait for several timeouts. */
    static Checkup run(Examination examination, List<Step> steps, PrintStream progress) {
        List<NamedFinding> checks = new ArrayList<>();
        boolean blocked = false;
        for (Step step : steps) {
            Finding finding = !blocked || step.runsAfterFailure()
                    ? step.examine(examination)
                    : Finding.skipped("not checked: an earlier step failed");
            NamedFinding check = new NamedFinding(step.name(), finding);
            checks.add(check);
            check.printAsStep(checks.size(), progress);
            blocked |= finding.failed() && step.isPrerequisite();
        }
        return new Checkup(checks, steps.stream().anyMatch(RoundTripStep.class::isInstance));
    }

    boolean passed() {
        return !has(Finding.Verdict.FAIL);
    }

    private boolean has(Finding.Verdict verdict) {
        return checks.stream().anyMatch(check -> check.finding().verdict() == verdict);
    }

    /** Prints the summary, which follows the findings that {@link #run} has printed. */
    @Override
    public void printText(PrintStream out) {
        out.println();
        if (passed()) {
            String all =
                    has(Finding.Verdict.WARN) ? "Clients can connect; see the warnings above." : "All checks passed.";
            out.println(hasRoundTrip ? all : all + " --round-trip also writes a record and reads it back.");
        } else {
            out.println("Start with the first FAIL. It may be the cause of the later failures.");
        }
    }

    @Override
    public JsonObject json() {
        return new JsonObject()
                .with("passed", passed())
                .with("checks", checks.stream().map(NamedFinding::json).toList());
    }
}
