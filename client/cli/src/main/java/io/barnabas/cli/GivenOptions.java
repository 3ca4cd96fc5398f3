package io.barnabas.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ParseResult;

/**
 * Checks which options go together. All names are without dashes. Every check throws a {@link UsageException}, and an {@link
 * IllegalStateException} if the command has no option of such a name.
 */
public final class GivenOptions {
    private final ParseResult parsed;

    GivenOptions(ParseResult parsed) {
        this.parsed = parsed;
    }

    /** Whether the option is on the command line, before or after a subcommand. */
    public boolean has(String option) {
        boolean known = false;
        for (ParseResult each = parsed; each != null; each = each.subcommand()) {
            if (each.hasMatchedOption("--" + option)) {
                return true;
            }
            known |= each.commandSpec().findOption("--" + option) != null;
        }
        if (!known) {
            throw new IllegalStateException("The command has no option --" + option);
        }
        return false;
    }

    /** Returns those of the options that are on the command line. */
    public List<String> among(String... options) {
        List<String> given = new ArrayList<>();
        for (String option : options) {
            if (has(option)) {
                given.add(option);
            }
        }
        return given;
    }

    /** Requires all of the options. */
    public void require(String... options) {
        for (String option : options) {
            if (!has(option)) {
                throw UsageException.missing(option);
            }
        }
    }

    /** Requires exactly one of the options. */
    public void requireOne(String... options) {
        List<String> given = among(options);
        if (given.isEmpty()) {
            throw new UsageException("One of --" + String.join(", --", options) + " is required");
        }
        if (given.size() > 1) {
            exclude(given.get(0), given.get(1));
        }
    }

    /** Refuses the option together with any of the others. */
    public void exclude(String option, String... others) {
        List<String> conflicts = among(others);
        if (has(option) && !conflicts.isEmpty()) {
            throw new UsageException(
                    "Option \"[" + option + "]\" can't be used with option \"[" + conflicts.get(0) + "]\"");
        }
    }

    /** The command line as the user typed it, with plain dashes. */
    public List<String> words() {
        return parsed.originalArgs();
    }
}
