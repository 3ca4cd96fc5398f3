package io.barnabas.tests.architecture;

import static io.barnabas.tests.architecture.Markdown.code;
import static io.barnabas.tests.architecture.Markdown.row;
import static io.barnabas.tests.architecture.Markdown.text;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lists the files of bin/: a Picocli command from its model, and any other script from its first comment. */
final class CommandsReference {
    private static final String HEAD =
            """
            # Command reference

            These are all commands in `bin/`, with their options. Each command's `--help` also has examples, and
            [Using the commands](../operate/commands.md) describes errors, exit codes and files.
            """;

    /** The page describes these options once, and again only for a command that gives them another description. */
    private static final List<String> SHARED =
            List.of("--bootstrap-server", "--command-config", "--json", "--help", "--version");

    /** The arguments of the commands' constructors by type. The commands do not run, so any other may be null. */
    private static final Map<Class<?>, Object> ARGUMENTS = Map.of(
            boolean.class,
            false,
            long.class,
            0L,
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

        Map<String, CommandSpec> commands = new LinkedHashMap<>();
        StringBuilder scripts = new StringBuilder(Markdown.table("Scripts", "script", "purpose and usage"));
        Path bin = Sources.top().resolve("bin");
        for (String name : Stream.of(bin.toFile().list()).sorted().toList()) {
            if (classes.containsKey(name)) {
                commands.put(name, model(classes.get(name)));
            } else if (Files.isRegularFile(bin.resolve(name)) && !name.startsWith(".")) {
                scripts.append(row(code(name), firstComment(bin.resolve(name))));
            }
        }

        List<String> shared =
                SHARED.stream().map(name -> usualRow(name, commands.values())).toList();
        StringBuilder page = new StringBuilder(HEAD + Markdown.table("Shared options", "option", "meaning"));
        shared.forEach(page::append);
        Object variables = Internals.get(Class.forName("io.barnabas.cli.ClusterVariables"), "HELP");
        page.append("\nThe environment variable " + text((String) variables) + "\n" + scripts);
        for (Map.Entry<String, CommandSpec> command : commands.entrySet()) {
            page.append(section("##", command.getKey(), command.getValue(), shared));
        }
        return page.toString();
    }

    /** The row that most commands have for an option. */
    private static String usualRow(String name, Collection<CommandSpec> commands) {
        List<String> rows = commands.stream()
                .map(command -> command.optionsMap().get(name))
                .filter(Objects::nonNull)
                .map(CommandsReference::describe)
                .toList();
        return Collections.max(rows, Comparator.comparing(row -> Collections.frequency(rows, row)));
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

    private static String section(String level, String name, CommandSpec command, List<String> shared)
            throws ReflectiveOperationException {
        List<String> sharedNames = new ArrayList<>();
        StringBuilder rows = new StringBuilder();
        command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .forEach(parameter -> rows.append(describe(parameter)));
        Map<?, ?> groups = (Map<?, ?>) Internals.call(Class.forName("io.barnabas.cli.HelpText"), "groups", command);
        for (Map.Entry<?, ?> group : groups.entrySet()) {
            String heading = group.getKey().equals("Options")
                    ? ""
                    : row("**" + text(group.getKey().toString()) + "**", "");
            for (Object each : (List<?>) group.getValue()) {
                OptionSpec option = (OptionSpec) each;
                if (option.inherited() || option.usageHelp()) {
                    continue;
                }
                if (shared.contains(describe(option))) {
                    sharedNames.add(code(option.longestName()));
                } else {
                    rows.append(heading).append(describe(option));
                    heading = "";
                }
            }
        }

        StringBuilder section = new StringBuilder("\n" + level + " " + name + "\n\n");
        section.append(paragraph(command.usageMessage().description()) + "\n");
        if (!sharedNames.isEmpty()) {
            section.append("\n[Shared options](#shared-options): " + String.join(", ", sharedNames) + ".\n");
        }
        if (!rows.isEmpty()) {
            section.append(Markdown.head("option", "meaning")).append(rows);
        }
        for (Map.Entry<String, CommandLine> sub : command.subcommands().entrySet()) {
            section.append(
                    section("###", name + " " + sub.getKey(), sub.getValue().getCommandSpec(), shared));
        }
        return section.toString();
    }

    private static String describe(ArgSpec argument) {
        String usage = argument.paramLabel();
        if (argument instanceof OptionSpec option) {
            usage = String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + usage);
        }
        // A bar in a table needs a backslash, which the site would show in code.
        return row(code(usage.replace("|", " or ")), paragraph(argument.description()));
    }

    /** Picocli treats descriptions as format strings. */
    private static String paragraph(String[] description) {
        return text(String.join(" ", description).replace("%n", " ").replace("%%", "%"));
    }

    /** The first paragraph of the comment below the first line, and its indented lines, which show the usage. */
    private static String firstComment(Path script) throws IOException {
        List<String> comment = Files.readAllLines(script).stream()
                .skip(1)
                .takeWhile(line -> line.startsWith("#") && !line.startsWith("# shellcheck"))
                .toList();
        assertFalse(comment.isEmpty(), script + " needs a comment in its second line that says what it does");
        String purpose = comment.stream()
                .takeWhile(line -> line.length() > 1)
                .map(line -> line.substring(2)
                        .replaceAll("~/\\S*\\w", "`$0`")
                        .replaceFirst("(?<=: )([\\w-]+\\.sh|--\\w+) .*", "`$0`"))
                .collect(Collectors.joining(" "));
        return purpose
                + comment.stream()
                        .filter(line -> line.startsWith("#   "))
                        .map(line -> "<br>" + code(line.substring(4).replaceFirst(" {2,}.*", "")))
                        .collect(Collectors.joining());
    }
}
