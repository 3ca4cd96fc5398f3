package io.barnabas.tools.doctor;

import java.util.List;

/**
 * The result of a step.
 *
 * @param verdict the result
 * @param text what was seen, one line
 * @param advice details or what to check, a line each
 */
record Finding(Verdict verdict, String text, List<String> advice) {
    /** The outcome of a step. */
    enum Verdict {
        OK("ok"),
        WARN("warn"),
        FAIL("FAIL"),
        SKIPPED("-");

        final String shown;

        Verdict(String shown) {
            this.shown = shown;
        }
    }

    Finding {
        advice = List.copyOf(advice);
    }

    static Finding ok(String text) {
        return new Finding(Verdict.OK, text, List.of());
    }

    /** Returns a warning: the step has passed, but an operator should check something. */
    static Finding warn(String text, String... advice) {
        return new Finding(Verdict.WARN, text, List.of(advice));
    }

    static Finding fail(String text, String... advice) {
        return new Finding(Verdict.FAIL, text, List.of(advice));
    }

    static Finding skipped(String text) {
        return new Finding(Verdict.SKIPPED, text, List.of());
    }

    boolean failed() {
        return verdict == Verdict.FAIL;
    }
}
