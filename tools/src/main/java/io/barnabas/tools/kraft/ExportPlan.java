package io.barnabas.tools.kraft;

import io.barnabas.common.Quantities;
import io.barnabas.tools.Report;
import io.barnabas.tools.TerseException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The report of one step of the export: its changes, losses and refusals. Findings with the same sentence are printed together. It must not
 * contain secrets.
 */
final class ExportPlan extends Report {

    /** The start of the advice for a problem that only a running cluster can repair. */
    private final String toStart;

    private final boolean verbose;
    private final Map<Finding, Set<Object>> refusals = new LinkedHashMap<>();
    private final Map<Finding, Set<Object>> losses = new LinkedHashMap<>();
    private final Map<Finding, Set<Object>> warnings = new LinkedHashMap<>();
    private final List<String> lostRecords = new ArrayList<>();
    private final Map<String, List<String>> sections = new LinkedHashMap<>();

    private record Finding(String sentence, String cure) {}

    /** @param isMarked whether the znodes are marked, so that no broker starts */
    ExportPlan(PrintStream out, boolean verbose, boolean isMarked) {
        super(out);
        this.verbose = verbose;
        this.toStart = isMarked ? "Undo the export, start the brokers, and " : "Start the brokers, and ";
    }

    void refuse(String cause, Object subject, String cure) {
        refusals.computeIfAbsent(new Finding(cause, cure), any -> new LinkedHashSet<>())
                .add(subject);
    }

    /** Adds a refusal whose cure needs running brokers. */
    void refuseUntilRun(String cause, Object subject, String cure) {
        refuse(cause, subject, toStart + cure);
    }

    void lose(String what, Object subject) {
        losses.computeIfAbsent(new Finding(what, ""), any -> new LinkedHashSet<>())
                .add(subject);
    }

    /** Adds a loss of records. These come first, and none is left out. */
    void loseRecords(String line) {
        lostRecords.add(line);
    }

    void warn(String risk, Object subject, String advice) {
        warnings.computeIfAbsent(new Finding(risk, advice), any -> new LinkedHashSet<>())
                .add(subject);
    }

    void add(String heading, String line) {
        sections.computeIfAbsent(heading, any -> new ArrayList<>()).add(line);
    }

    void line(String line) {
        out.println(line);
    }

    /**
     * Prints the refusals, if there are any.
     *
     * @throws TerseException if there are
     */
    void throwIfRefused() {
        if (!refusals.isEmpty()) {
            sentences("Refused", lines(refusals));
            out.println();
            throw new TerseException(
                    "Nothing was changed, because of " + Quantities.count(refusals.size(), "refusal") + ".");
        }
    }

    /**
     * Prints all findings.
     *
     * @throws TerseException if one is a refusal
     */
    void print() {
        sentences("RECORDS THAT MAY BE LOST", lostRecords);
        sentences("Lost or changed", lines(losses));
        sentences("Risks for records", lines(warnings));
        sections.forEach(this::sentences);
        throwIfRefused();
        out.println();
    }

    private List<String> lines(Map<Finding, Set<Object>> findings) {
        List<String> lines = new ArrayList<>();
        findings.forEach((finding, subjects) -> {
            String all = subjects.stream().map(String::valueOf).collect(Collectors.joining(", "));
            String some = some(List.copyOf(subjects));
            lines.add(finding.sentence() + ": " + (verbose || some.equals(all) ? all : some + " (see --verbose)"));
            if (!finding.cure().isEmpty()) {
                lines.add("  " + finding.cure());
            }
        });
        return lines;
    }
}
