package io.barnabas.tests.architecture;

import static io.barnabas.tests.architecture.Markdown.code;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClass;
import io.barnabas.cli.BaseCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lists the files of bin/: a Picocli command from its model, and any other script from its first comment. */
final class CommandsReference {
    private static final String HEAD =
            """
            # Command reference

            These are all commands in `bin/`. `--help` explains the options and has examples. [The commands](../operate/commands.md) describes
            what they have in common.
            """;

    /** The arguments of the commands' constructors by type. The commands do not run, so any other may be null. */
    private static final Map<Class<?>, Object> ARGUMENTS = Map.of(
            boolean.class,
            false,
            InputStream.class,
            InputStream.nullInputStream(),
            OutputStream.class,
            OutputStream.nullOutputStream(),
            PrintStream.class,
            System.out);

    private CommandsReference() {}

    static String page() throws IOException, ReflectiveOperationException {
        Map<String, Class<?>> classes = new HashMap<>();
        for (JavaClass type : ProductClasses.ALL) {
            if (type.isAnnotatedWith(Command.class) && type.isAssignableTo(BaseCommand.class)) {
                classes.put(type.getAnnotationOfType(Command.class).name(), type.reflect());
            }
        }
        // Its class has only those subcommands that the script does not run itself.
        classes.remove("barnabas");

        StringBuilder commands = new StringBuilder();
        StringBuilder scripts = new StringBuilder(Markdown.table("Scripts", "script", "purpose and usage"));
        Path bin = Sources.top().resolve("bin");
        for (String name : Stream.of(bin.toFile().list()).sorted().toList()) {
            if (classes.containsKey(name)) {
                CommandSpec command = model(classes.get(name));
                commands.append("\n## " + name + "\n\n" + describe(command, "\n\n") + "\n");
                command.subcommands()
                        .forEach((sub, line) ->
                                commands.append("\n- **" + sub + "**: " + describe(line.getCommandSpec(), " ") + "\n"));
            } else if (Files.isRegularFile(bin.resolve(name)) && !name.startsWith(".")) {
                scripts.append(Markdown.row(code(name), firstComment(bin.resolve(name))));
            }
        }
        return HEAD + scripts + commands;
    }

    static CommandSpec model(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                .max(Comparator.comparing(Constructor::getParameterCount))
                .orElseThrow();
        Object[] arguments =
                Stream.of(constructor.getParameterTypes()).map(ARGUMENTS::get).toArray();
        return ((BaseCommand) Internals.create(type.getName(), arguments))
                .commandLine()
                .getCommandSpec();
    }

    private static String describe(CommandSpec command, String separator) {
        Stream<String> options = command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .map(option -> option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel()));
        Stream<String> parameters = command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .map(ArgSpec::paramLabel);
        String arguments =
                Stream.concat(options, parameters).map(Markdown::code).collect(Collectors.joining(" "));
        String purpose = String.join(" ", command.usageMessage().description());
        return (purpose + separator + arguments).strip();
    }

    /** The first paragraph of the comment below the first line, and its indented lines, which show the usage. */
    private static String firstComment(Path script) throws IOException {
        List<String> comment = Files.readAllLines(script).stream()
                .skip(1)
                .takeWhile(line -> line.startsWith("#"))
                .toList();
        assertFalse(comment.isEmpty(), script + " needs a comment in its second line that says what it does");
        String purpose = comment.stream()
                .takeWhile(line -> line.length() > 1)
                .map(line -> line.substring(2).replaceFirst("(?<=: )([\\w-]+\\.sh|--\\w+) .*", "`$0`"))
                .collect(Collectors.joining(" "));
        return purpose
                + comment.stream()
                        .filter(line -> line.startsWith("#   "))
                        .map(line -> "<br>" + code(line.substring(4).replaceFirst(" {2,}.*", "")))
                        .collect(Collectors.joining());
    }
}
