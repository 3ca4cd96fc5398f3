package io.barnabas.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/**
 * The base of every command. It parses the command line, prints help, reports errors and decides the exit code. An instance runs once.
 *
 * <p>A subclass has Picocli's annotations. {@code Command.name} is its script in {@code bin/}, {@code description} says what it is for,
 * and {@code footer} has its examples as lines of a shell script: a comment, then the command. Tests run them. A subcommand is a {@code
 * Callable<Integer>}, which is called instead of {@link #call}. An option before a subcommand must not be {@code required},
 * because Picocli would then refuse {@code SUBCOMMAND --help}: use {@link GivenOptions#require}.
 */
public abstract class BaseCommand implements Callable<Integer> {
    public static final int SUCCESS = 0;
    public static final int FAILURE = 1;

    /** The exit code of a command that has worked, but reports problems or unfinished work. */
    public static final int PROBLEMS = 2;

    /** Starts every line of advice. */
    public static final String HINT = "Hint: ";

    // The types of files in the mode of stat(2).
    private static final int S_IFMT = 0xF000;
    private static final int S_IFREG = 0x8000;
    private static final int S_IFCHR = 0x2000;

    static {
        // Picocli would load the classes of these packages at every start. No command has an option of such a type.
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*|java\\.time\\..*");
        System.setProperty("picocli.disable.closures", "true");
        // This runs before the main method of a subclass, which passes System.out and System.err on.
        TerminalOutput.install();
    }

    public final PrintStream out;
    public final PrintStream err;
    private final Syntax syntax;
    private ParseResult parsed;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print this help.")
    boolean help;

    protected BaseCommand(Syntax syntax, PrintStream out, PrintStream err) {
        this.syntax = syntax;
        this.out = out;
        this.err = err;
    }

    /** Runs the command from {@code main}, flushes its output and exits with its exit code. */
    public static void exit(BaseCommand command, String[] args) {
        int exitCode = command.run(System.getenv(), args);
        // checkError flushes.
        if (command.out.checkError() && exitCode != FAILURE && isOutputStored()) {
            command.err.println("The output could not be written, so it is incomplete. Is the disk full?");
            exitCode = FAILURE;
        }
        command.err.flush();
        System.exit(exitCode);
    }

    /** Whether standard output is a file or a device. It is no failure if the reader of a pipe, such as {@code head}, has closed it. */
    private static boolean isOutputStored() {
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & S_IFMT;
            return type == S_IFREG || type == S_IFCHR;
        } catch (IOException | UnsupportedOperationException e) {
            // Windows does not tell.
            return false;
        }
    }

    /** Runs the command without environment variables, and returns its exit code. */
    public final int run(String... args) {
        return run(Map.of(), args);
    }

    /** Runs the command and returns its exit code. */
    public final int run(Map<String, String> environment, String... args) {
        CommandLine commandLine = commandLine();
        if (args.length > 1 && args[0].equals(Completion.OPTION)) {
            Completion.candidates(commandLine.getCommandSpec(), List.of(args).subList(1, args.length))
                    .forEach(out::println);
            return SUCCESS;
        }
        parsed = commandLine.parseArgs(syntax.normalize(args, commandLine.getCommandSpec()));
        List<CommandLine> commands = parsed.asCommandLineList();
        CommandLine last = commands.get(commands.size() - 1);
        try {
            for (CommandLine command : commands) {
                boolean unknownSubcommand = !command.getSubcommands().isEmpty()
                        && !command.getUnmatchedArguments().isEmpty();
                if (command.isUsageHelpRequested() && !unknownSubcommand) {
                    if (syntax == Syntax.JOPT) {
                        Mistakes.checkUnmatched(parsed, syntax);
                    }
                    out.print(HelpText.of(command));
                    // Apache's commands fail after their help.
                    return syntax == Syntax.STANDARD ? SUCCESS : FAILURE;
                }
            }
            if (environment.containsKey(ClusterVariables.SERVER) || environment.containsKey(ClusterVariables.CONFIG)) {
                // As words of the command line, the defaults pass the same checks, and appear in the commands that
                // hints
                // suggest.
                List<String> words = new ClusterVariables(parsed, this::readSettings, err).complete(environment);
                parsed = commandLine.parseArgs(words.toArray(String[]::new));
            }
            Mistakes.check(parsed, syntax);
            if (parsed.isVersionHelpRequested()) {
                out.println(version());
                return SUCCESS;
            }
            return last.<Callable<Integer>>getCommand().call();
        } catch (UsageException e) {
            printMistake(e, last.getCommandSpec());
            return FAILURE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILURE;
        } catch (Exception e) {
            out.flush();
            return failed(e);
        }
    }

    /** Returns Picocli's model and parser of this command. */
    public final CommandLine commandLine() {
        CommandLine commandLine = new CommandLine(this);
        if (syntax == Syntax.JOPT) {
            commandLine
                    .getCommandSpec()
                    .addOption(OptionSpec.builder("--version")
                            .versionHelp(true)
                            .description("Print the release of Apache Kafka that this command is compatible with.")
                            .build());
        }
        syntax.configure(commandLine);
        return commandLine;
    }

    /**
     * Does the work, and returns the exit code. A command with subcommands does not override it.
     *
     * @throws UsageException if the options do not go together
     * @throws Exception any other failure, which {@link #failed} reports
     */
    @Override
    public Integer call() throws Exception {
        throw new UsageException("One of the commands "
                + String.join(", ", parsed.commandSpec().subcommands().keySet()) + " is required");
    }

    /** Reports a failure of {@link #call} without a stack trace, and returns the exit code. */
    protected int failed(Exception failure) {
        err.println(failure.getMessage() == null ? failure : failure.getMessage());
        return FAILURE;
    }

    /** Reads a file that is given as {@code --command-config}. A command that {@link UsesCluster} must override it. */
    protected Properties readSettings(Path file) throws IOException {
        throw new UnsupportedOperationException("This command reads no settings of clients");
    }

    /** The answer to an option with {@code versionHelp}. */
    protected String version() {
        return BaseCommand.class.getPackage().getImplementationVersion();
    }

    /** The options on the command line, for checks of their combinations. */
    public final GivenOptions given() {
        return new GivenOptions(parsed);
    }

    /** Prints the advice on standard error, unless it is null. */
    public final void hint(String advice) {
        if (advice != null) {
            Color.ADVICE.println(err, HINT + advice);
        }
    }

    private void printMistake(UsageException mistake, CommandSpec command) {
        err.println(mistake.getMessage());
        hint(parsed.originalArgs().isEmpty() ? "--help describes the command and its options." : mistake.hint());
        err.println("Example: " + HelpText.example(command, mistake.getMessage(), parsed.originalArgs()));
    }
}
