package io.barnabas.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine.Model.CommandSpec;

/** Answers {@code bin/completion.sh}, which calls a command with {@link #OPTION} and the words up to the cursor. */
final class Completion {
    /** An option and not a variable, so that a command that does not know it fails instead of running the words. */
    static final String OPTION = "--complete-last-word";

    private Completion() {}

    /** Returns the options, subcommands or values that start with the last word, which may be empty. */
    static List<String> candidates(CommandSpec command, List<String> words) {
        int last = words.size() - 1;
        String[] args = words.toArray(String[]::new);
        List<CharSequence> endings = new ArrayList<>();
        AutoComplete.complete(command, args, last, args[last].length(), 0, endings);
        return endings.stream()
                .map(ending -> args[last] + ending)
                .filter(word -> !command.optionsMap().containsKey(word)
                        || !command.optionsMap().get(word).hidden())
                .toList();
    }
}
