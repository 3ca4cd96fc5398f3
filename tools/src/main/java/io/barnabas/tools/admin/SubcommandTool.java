package io.barnabas.tools.admin;

import io.barnabas.tools.ArgumentException;
import io.barnabas.tools.ArgumentParser;
import io.barnabas.tools.ArgumentParser.Arguments;
import io.barnabas.tools.JustifiedText;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The base of tools that have commands of their own: {@code tool [options] COMMAND [options of the command]}. */
public abstract class SubcommandTool extends AdminTool {
    private final String name;
    private final String program;
    private final List<String> commands;

    /**
     * @param name the tool's name in {@code bin/}, without its ending; each command has a usage text of its own
     * @param program what the tool calls itself in its error messages
     */
    protected SubcommandTool(String name, String program, List<String> commands, PrintStream out, PrintStream err) {
        super(name, out, err);
        this.name = name;
        this.program = program;
        this.commands = commands;
    }

    /** The options before the command. */
    protected abstract ArgumentParser options();

    /** The options after a command. */
    protected abstract ArgumentParser options(String command);

    /** Does the work. */
    protected abstract int run(String command, Arguments common, Arguments arguments);

    /** Replaces options of one letter before the command by their names. */
    protected String[] withoutLetters(String[] words) {
        return words;
    }

    /** Whether the options before the command have already answered the user, as {@code --version} does. */
    protected boolean isAnswered(Arguments common) {
        return false;
    }

    @Override
    public final int run(String[] args) {
        int at = indexOfCommand(args);
        String usageName = name;
        try {
            ArgumentParser options = options();
            Arguments common = options.parseWithoutRequired(withoutLetters(Arrays.copyOf(args, at)));
            if (isAnswered(common)) {
                return SUCCESS;
            }
            if (at == args.length) {
                throw new ArgumentException("too few arguments");
            }
            String command = command(args[at]);
            usageName = name + "-" + command;
            ArgumentParser ofCommand = options(command);
            Arguments arguments = ofCommand.parseWithoutRequired(Arrays.copyOfRange(args, at + 1, args.length));
            usageName = name;
            options.throwIfIncomplete(common);
            usageName = name + "-" + command;
            ofCommand.throwIfIncomplete(arguments);
            return run(command, common, arguments);
        } catch (ArgumentException e) {
            return explain(usageName, e);
        }
    }

    /**
     * Returns the position of the first word that is neither an option nor an option's argument, or the length if there
     * is none.
     */
    private static int indexOfCommand(String[] args) {
        int at = 0;
        while (at < args.length && args[at].startsWith("-")) {
            String word = args[at++];
            boolean alone = word.contains("=")
                    || !word.startsWith("--")
                    || word.length() > 2 && ("--version".startsWith(word) || "--help".startsWith(word));
            if (!alone && at < args.length && !args[at].startsWith("-")) {
                at++;
            }
        }
        return at;
    }

    /** Finds a command by its full name or a unique prefix. */
    private String command(String word) {
        Set<String> matches = new TreeSet<>();
        for (String command : commands) {
            if (command.equals(word)) {
                return command;
            }
            if (command.startsWith(word)) {
                matches.add(command);
            }
        }
        if (matches.isEmpty()) {
            throw new ArgumentException(
                    "invalid choice: '" + word + "' (choose from '" + String.join("', '", commands) + "')");
        }
        if (matches.size() > 1) {
            throw new ArgumentException("ambiguous command: " + word + " could match " + String.join(", ", matches));
        }
        return matches.iterator().next();
    }

    /** The complete help for a user who has requested it. After a mistake, a few lines and the error. */
    private int explain(String usageName, ArgumentException e) {
        String usage = usage(usageName);
        if (e.isHelp()) {
            out.print(usage);
            return FAILURE;
        }
        err.print(usage.substring(0, usage.indexOf("\n\n") + 1));
        err.println(JustifiedText.of(program + ": error: " + e.getMessage()));
        if (!e.similar().isEmpty()) {
            err.println();
            err.println("Did you mean:");
            e.similar().forEach(option -> err.println("\t--" + option));
        }
        return FAILURE;
    }
}
