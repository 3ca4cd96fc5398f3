package io.barnabas.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Picks the mistake to report from a parsed command line. The messages are the lines of Apache's commands, which scripts match. */
final class Mistakes {
    private Mistakes() {}

    /** @throws UsageException if an option is unknown, repeated or missing, or has no valid argument */
    static void check(ParseResult parsed, Syntax syntax) {
        for (ParseResult each = parsed; each != null; each = each.subcommand()) {
            checkUnmatched(each, syntax);
            if (syntax == Syntax.ARGPARSE) {
                checkArguments(each);
            }
        }
        for (ParseResult each = parsed; each != null; each = each.subcommand()) {
            if (!each.errors().isEmpty()) {
                throw explain(each.errors().get(0));
            }
        }
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            boolean single = option.arity().max() > 0 && !option.isMultiValue();
            if (syntax == Syntax.JOPT && single && Collections.frequency(parsed.matchedOptions(), option) > 1) {
                throw new UsageException(
                        "Found multiple arguments for option " + name(option) + ", but you asked for only one");
            }
        }
    }

    static void checkUnmatched(ParseResult parsed, Syntax syntax) {
        CommandSpec command = parsed.commandSpec();
        int end = parsed.expandedArgs().indexOf("--");
        for (String word : parsed.unmatched()) {
            boolean operand = end >= 0 && parsed.expandedArgs().lastIndexOf(word) > end;
            if (word.length() > 1 && word.startsWith("-") && !operand) {
                throw unknownOption(word, command);
            }
            // An error makes the parser leave the words after it unmatched.
            if (syntax == Syntax.JOPT || parsed.errors().stream().anyMatch(error -> !isAbsence(error))) {
                continue;
            }
            if (command.subcommands().isEmpty()) {
                throw new UsageException("Unexpected argument '" + word + "'");
            }
            String meant = Spelling.nearest(word, command.subcommands().keySet());
            throw new UsageException(
                    word + " is not one of the commands "
                            + String.join(", ", command.subcommands().keySet()),
                    meant == null ? null : "did you mean " + meant + "?");
        }
    }

    /** Refuses an argument that looks like an option, unless it is attached with an equals sign, and a value after a flag. */
    private static void checkArguments(ParseResult parsed) {
        for (OptionSpec option : parsed.matchedOptions()) {
            if (option.arity().max() == 0 && parsed.originalArgs().stream().anyMatch(word -> assigns(word, option))) {
                throw new UsageException("Option " + name(option) + " takes no argument");
            }
            for (String argument : option.originalStringValues()) {
                if (argument.matches("-[^\\d.].*") && parsed.originalArgs().contains(argument)) {
                    throw unknownOption(argument, parsed.commandSpec());
                }
            }
        }
    }

    /** Whether the word is the option's name or a prefix of it, followed by an equals sign. */
    private static boolean assigns(String word, OptionSpec option) {
        int equals = word.indexOf('=');
        return equals > 2 && option.longestName().startsWith(word.substring(0, equals));
    }

    private static UsageException unknownOption(String word, CommandSpec command) {
        String typed = word.replaceFirst("^--?", "").replaceFirst("(?s)=.*", "");
        if (command.parent() != null && command.parent().findOption("--" + typed) != null) {
            return new UsageException("Option " + typed + " must come before the command " + command.name());
        }
        List<String> names = new ArrayList<>();
        for (OptionSpec option : command.options()) {
            if (!option.hidden()) {
                names.addAll(longNames(option));
            }
        }
        String meant = names.contains(typed) ? typed : Spelling.nearest(typed, names);
        // With one dash, the word is a row of one-letter options to Apache's commands.
        String shown = word.startsWith("--") || meant != null ? typed : word.substring(1, 2);
        return new UsageException(
                shown + " is not a recognized option", meant == null ? null : "did you mean --" + meant + "?");
    }

    private static UsageException explain(Exception error) {
        if (error instanceof MissingParameterException missing) {
            ArgSpec first = missing.getMissing().get(0);
            return isAbsence(error)
                    ? UsageException.missing(name(first))
                    : new UsageException("Option " + name(first) + " requires an argument");
        }
        if (error instanceof ParameterException invalid && invalid.getArgSpec() != null && invalid.getValue() != null) {
            ArgSpec option = invalid.getArgSpec();
            Iterable<String> choices = option.completionCandidates();
            return new UsageException(
                    "Cannot parse argument '" + invalid.getValue() + "' of option " + name(option),
                    choices == null ? null : "choose one of " + String.join(", ", choices) + ".");
        }
        if (error.getCause() instanceof IndexOutOfBoundsException) {
            // The cause is an empty word. Picocli's message would repeat the command line with its passwords.
            return new UsageException("Unexpected argument ''");
        }
        return new UsageException(error.getMessage().replaceFirst("^Error: ", ""));
    }

    /** Whether a required option is absent. Picocli throws the same class for an option without its argument. */
    private static boolean isAbsence(Exception error) {
        return error instanceof MissingParameterException missing
                && (missing.getMissing().get(0) instanceof PositionalParamSpec
                        || error.getMessage().startsWith("Missing required option"));
    }

    /** An option that has several long names declares Apache's first, because scripts match Apache's messages. */
    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? longNames(option).get(0) : argument.paramLabel();
    }

    private static List<String> longNames(OptionSpec option) {
        return Stream.of(option.names())
                .filter(name -> name.startsWith("--"))
                .map(name -> name.substring(2))
                .toList();
    }
}
