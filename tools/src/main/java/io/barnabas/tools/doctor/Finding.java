package io.barnabas.tools.doctor;

import io.barnabas.cli.Color;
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
        OK("ok", Color.GOOD),
        WARN("warn", Color.WARNING),
        FAIL("FAIL", Color.BAD),
        SKIPPED("-", Color.NONE);

        final String shown;
        final Color color;

        Verdict(String shown, Color color) {
            this.shown = shown;
            this.color = color;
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
