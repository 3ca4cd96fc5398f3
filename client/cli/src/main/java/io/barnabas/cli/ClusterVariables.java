package io.barnabas.cli;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The environment variables that name a cluster once for all commands. They apply together or not at all. Otherwise the credentials of one
 * cluster would be sent to another.
 */
final class ClusterVariables {
    static final String SERVER = "BARNABAS_BOOTSTRAP_SERVER";
    static final String CONFIG = "BARNABAS_COMMAND_CONFIG";
    static final String HELP = SERVER + " is the default of --bootstrap-server, and " + CONFIG + " that\n"
            + "of --command-config. Both are ignored if an option or a file of settings names a cluster.";

    private static final String SERVER_OPTION = "--bootstrap-server";
    private static final String CONFIG_OPTION = "--command-config";
    private static final Set<String> NAMING_OPTIONS = Set.of(
            SERVER_OPTION, "--bootstrap-servers", "--bootstrap-controller", "--zookeeper", "--authorizer-properties");

    private final SettingsReader settings;
    private final PrintStream err;
    private final UsesCluster use;
    private final ParseResult parsed;
    private final List<OptionSpec> options = new ArrayList<>();
    private final List<String> actions = new ArrayList<>(List.of(UsesCluster.ALWAYS));

    interface SettingsReader {
        Properties read(Path file) throws IOException;
    }

    /** @param parsed the command line as the user typed it */
    ClusterVariables(ParseResult parsed, SettingsReader settings, PrintStream err) {
        this.settings = settings;
        this.err = err;
        this.use = parsed.commandSpec().userObject().getClass().getAnnotation(UsesCluster.class);
        this.parsed = parsed;
        for (ParseResult each = parsed; each != null; each = each.subcommand()) {
            actions.add(each.commandSpec().name());
            options.addAll(each.matchedOptions());
        }
        options.forEach(option -> actions.addAll(List.of(option.names())));
    }

    /**
     * Returns the command line with an option for each variable that applies.
     *
     * @throws UsageException if the variables name different clusters
     */
    List<String> complete(Map<String, String> environment) {
        List<String> words = new ArrayList<>(parsed.originalArgs());
        if (use == null || hasAny("--version") || hasAny(use.notFor())) {
            return words;
        }
        String server = environment.getOrDefault(SERVER, "");
        String file = actions.contains(CONFIG_OPTION) ? "" : environment.getOrDefault(CONFIG, "");
        if (namesCluster()) {
            if (!file.isEmpty() && StandardStream.ERR.isTerminal()) {
                err.println("Note: " + CONFIG + " is ignored, because the command line names a cluster.");
            }
            return words;
        }
        String doubt = doubtAboutFiles();
        if (doubt != null) {
            if (!server.isEmpty()) {
                err.println("Note: " + SERVER + " is ignored, because " + doubt + ".");
            }
            return words;
        }
        boolean followSubcommand = parsed.commandSpec().findOption(SERVER_OPTION) == null;
        if (followSubcommand && parsed.subcommand() == null) {
            return words;
        }
        int position = followSubcommand ? words.size() : 0;
        if (!file.isEmpty()) {
            throwIfOfOtherCluster(file, server);
            words.addAll(position, List.of(CONFIG_OPTION, file));
        }
        if (!server.isEmpty()) {
            words.addAll(position, List.of(SERVER_OPTION, server));
            if (hasAny(use.changedBy()) && StandardStream.ERR.isTerminal()) {
                Color.WARNING.println(err, "Using the cluster at " + server + ", from " + SERVER + ".");
            }
        }
        return words;
    }

    private boolean hasAny(String... wanted) {
        return Stream.of(wanted).anyMatch(actions::contains);
    }

    private boolean namesCluster() {
        // In two commands, --broker-list takes the ids of brokers.
        return actions.stream().anyMatch(NAMING_OPTIONS::contains)
                || valuesOf("--broker-list").anyMatch(brokers -> !brokers.matches("[\\d,\\s]*"))
                || parsed.originalArgs().stream()
                        .anyMatch(word -> word.matches("(?s)(-[\\w-]+=)?\\s*bootstrap\\.servers\\s*=.*"));
    }

    /** Returns why the files of settings on the command line may be meant for another cluster, or null. */
    private String doubtAboutFiles() {
        for (String file : valuesOf(CONFIG_OPTION).toList()) {
            if (new File(file).exists() && !new File(file).isFile()) {
                return file + " is not a regular file, and may name another cluster";
            } else if (!serversIn(file).isEmpty()) {
                return file + " sets bootstrap.servers";
            }
        }
        return null;
    }

    /** Somebody who changes only one of the variables would otherwise change one cluster with the credentials of another. */
    private void throwIfOfOtherCluster(String file, String server) {
        List<String> inFile = serversIn(file);
        if (!server.isEmpty() && !inFile.isEmpty() && Collections.disjoint(inFile, addresses(server))) {
            throw new UsageException(
                    SERVER + " is " + server + ", but the file in " + CONFIG + " has bootstrap.servers="
                            + String.join(",", inFile) + ".",
                    "if both are the same cluster, remove that setting from " + file + ".");
        }
    }

    private List<String> serversIn(String file) {
        try {
            // A pipe can be read only once, and the command needs its content.
            return new File(file).isFile()
                    ? addresses(settings.read(Path.of(file)).getProperty("bootstrap.servers", ""))
                    : List.of();
        } catch (IOException e) {
            // The command fails on this file before it connects, and says why.
            return List.of();
        }
    }

    private static List<String> addresses(String servers) {
        return servers.isBlank() ? List.of() : List.of(servers.strip().split("\\s*,\\s*"));
    }

    private Stream<String> valuesOf(String name) {
        return options.stream()
                .filter(option -> List.of(option.names()).contains(name))
                .flatMap(option -> option.originalStringValues().stream());
    }
}
