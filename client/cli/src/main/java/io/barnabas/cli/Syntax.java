package io.barnabas.cli;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The command lines that a command accepts, as settings of Picocli's parser. Apache Kafka's commands use two libraries with different
 * rules, and scripts rely on both. No syntax expands {@code @file}.
 */
public enum Syntax {
    /**
     * Most of Apache's commands. One dash is as good as two, an argument may look like an option, and words that belong to no option are
     * ignored. An option with one argument may not be repeated.
     */
    JOPT,
    /** Apache's commands with subcommands, and three load tools. Names may be abbreviated, and the last of repeated options counts. */
    ARGPARSE,
    /** Commands that Apache does not have. The last of repeated options counts. */
    STANDARD;

    /** Configures the parser of a command and of its subcommands. */
    void configure(CommandLine commandLine) {
        // Picocli fails when it looks for the name that an empty word abbreviates, and an operand may be empty.
        boolean abbreviations = this == ARGPARSE
                && commandLine.getCommandSpec().positionalParameters().isEmpty();
        commandLine
                .setExpandAtFiles(false)
                // This also allows an attached argument: -blocalhost:9092.
                .setPosixClusteredShortOptionsAllowed(this == ARGPARSE)
                .setAbbreviatedOptionsAllowed(abbreviations)
                .setAbbreviatedSubcommandsAllowed(abbreviations)
                .setAllowOptionsAsOptionParameters(this == JOPT)
                // Mistakes reports these two, so that an unknown option comes before the required option that it was
                // meant to be.
                .setUnmatchedArgumentsAllowed(true)
                .setOverwrittenOptionsAllowed(true);
        commandLine.getCommandSpec().parser().collectErrors(true);
        for (CommandLine subcommand : commandLine.getSubcommands().values()) {
            subcommand.getCommandSpec().parser().collectErrors(true);
        }
    }

    /** Returns the arguments with the spellings that Picocli does not know replaced. */
    String[] normalize(String[] args, CommandSpec command) {
        String[] words = PastedDashes.understand(args).clone();
        for (int i = 0; this == JOPT && i < words.length && !words[i].equals("--"); i++) {
            String word = words[i].startsWith("--") || !words[i].startsWith("-") ? words[i] : "-" + words[i];
            int equals = word.indexOf('=');
            OptionSpec option = command.optionsMap().get(equals < 0 ? word : word.substring(0, equals));
            if (option == null) {
                continue;
            }
            boolean optionFollows = i + 1 == words.length || words[i + 1].matches("-\\D.*");
            if (option.arity().max() == 0) {
                // The value of a flag has no effect: --list=no means --list.
                words[i] = equals < 0 ? word : word.substring(0, equals);
            } else if (equals >= 0) {
                words[i] = word;
            } else if (option.arity().min() == 0 && optionFollows) {
                words[i] = word + "=" + option.fallbackValue();
            } else {
                words[i++] = word;
            }
        }
        return words;
    }
}
