package io.barnabas.tools.doctor;

import io.barnabas.tools.JsonObject;
import java.io.PrintStream;

/** A finding with the name of its step, or of its area in the preflight check. */
record NamedFinding(String name, Finding finding) {
    private static final int NAME_WIDTH = 11;
    private static final int VERDICT_WIDTH = 5;

    void print(PrintStream out) {
        print(padded(name, NAME_WIDTH), out);
    }

    void printAsStep(int number, PrintStream out) {
        print(padded(number + " " + name, NAME_WIDTH + 2), out);
    }

    private void print(String label, PrintStream out) {
        out.print(label);
        finding.verdict().color.print(out, padded(finding.verdict().shown, VERDICT_WIDTH));
        out.println(finding.text());
        for (String line : finding.advice()) {
            out.println(" ".repeat(label.length() + VERDICT_WIDTH) + line);
        }
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }

    JsonObject json() {
        return new JsonObject()
                .with("name", name)
                .with("verdict", finding.verdict().name())
                .with("text", finding.text())
                .with("advice", finding.advice());
    }
}
