package io.barnabas.cli;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Arranges the help that Picocli generates: the purpose, the subcommands, the options in groups, and the examples. */
final class HelpText {
    private static final int WIDTH = 100;
    private static final int OPTION_WIDTH = 34;

    /** Picocli wraps lines after these marks. During the layout, the letters stand for them. */
    private static final String MARKS = ".:,";

    private static final String LETTERS = "\u00FE\u00F0\u00F8";

    private HelpText() {}

    /** Returns the help of a command or subcommand. */
    static String of(CommandLine command) {
        command.setSeparator(" ");
        UsageMessageSpec usage = command.getCommandSpec()
                .usageMessage()
                .width(WIDTH)
                .longOptionsMaxWidth(OPTION_WIDTH)
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .showDefaultValues(false);
        Help help = new WholeNames(command.getCommandSpec());
        StringBuilder text = new StringBuilder(help.description());
        text.append("\nUsage: ").append(help.synopsis("Usage: ".length()));
        section(text, "Commands", help.commandList());
        section(text, "Arguments", help.parameterList());
        groups(command.getCommandSpec())
                .forEach((heading, options) -> section(text, heading, help.optionListExcludingGroups(options)));
        if (command.getCommandSpec().root().userObject().getClass().isAnnotationPresent(UsesCluster.class)) {
            section(text, "Environment", ClusterVariables.HELP.indent(2));
        }
        // Examples are not wrapped, so that they can be pasted.
        section(text, "Examples", String.join("\n", usage.footer()).indent(2));
        return translate(text.toString(), LETTERS, MARKS);
    }

    /** Keeps names such as {@code linger.ms} on one line. */
    private static final class WholeNames extends Help {
        WholeNames(CommandSpec command) {
            super(command, Help.defaultColorScheme(Ansi.OFF));
        }

        @Override
        public IOptionRenderer createDefaultOptionRenderer() {
            IOptionRenderer standard = super.createDefaultOptionRenderer();
            return (option, labels, colors) -> {
                Ansi.Text[][] rows = standard.render(option, labels, colors);
                for (Ansi.Text[] row : rows) {
                    String description = row[row.length - 1].plainString();
                    row[row.length - 1] = Ansi.OFF.text(translate(description, MARKS, LETTERS));
                }
                return rows;
            };
        }
    }

    private static String translate(String text, String from, String to) {
        for (int i = 0; i < from.length(); i++) {
            text = text.replace(from.charAt(i), to.charAt(i));
        }
        return text;
    }

    private static void section(StringBuilder text, String heading, String body) {
        if (!body.isBlank()) {
            text.append('\n').append(heading).append(":\n").append(body);
        }
    }

    private static Map<String, List<OptionSpec>> groups(CommandSpec command) {
        Map<String, List<OptionSpec>> groups = new LinkedHashMap<>();
        List<OptionSpec> general = new ArrayList<>();
        String heading = "Options";
        for (OptionSpec option : command.options()) {
            if (option.userObject() instanceof Field field && field.isAnnotationPresent(Heading.class)) {
                heading = field.getAnnotation(Heading.class).value();
            }
            if (option.usageHelp() || option.versionHelp()) {
                general.add(option);
            } else if (!option.hidden()) {
                groups.computeIfAbsent(heading, first -> new ArrayList<>()).add(option);
            }
        }
        groups.put("Help", general);
        return groups;
    }

    /**
     * Returns the example of a command that fits a mistake best: it has the options that the message names, and most of those that the
     * user gave.
     */
    static String example(CommandSpec command, String message, Collection<String> given) {
        Set<String> named = new TreeSet<>(List.of(message.replace("--", " ").split("[^\\w.-]+")));
        String best = null;
        int bestScore = -1;
        for (String line : command.usageMessage().footer()) {
            int score = 0;
            for (String word : line.split(" ")) {
                if (word.startsWith("--")) {
                    score += (given.contains(word) ? 2 : 0) + (named.contains(word.substring(2)) ? 3 : 0);
                }
            }
            if (!line.startsWith("#") && line.contains(command.root().name()) && score > bestScore) {
                best = line;
                bestScore = score;
            }
        }
        return best == null && command.parent() != null ? example(command.parent(), message, given) : best;
    }
}
