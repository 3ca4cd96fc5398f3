package io.barnabas.tools.resources;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.SharedHelp;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code kafka-resources.sh}. */
final class ResourcesOptions {
    @Heading("Actions")
    @Option(
            names = "--export",
            paramLabel = "FOLDER",
            description = "Write a file for each topic and user, and list what the format cannot express. The folder"
                    + " must not have YAML files yet.")
    Path export;

    @Option(
            names = "--from",
            paramLabel = "FOLDER",
            description =
                    "Show how the cluster differs from the .yaml and .yml files in this folder and below it, or"
                            + " from one file. The exit code is 0 if no difference is left, 2 if one is, and 1 after a failure.")
    Path from;

    @Option(
            names = "--execute",
            description = "With --from: make the changes. No topic or user is deleted, and a setting or quota that a"
                    + " file omits stays. A user in the files loses the ACLs that its file omits.")
    boolean execute;

    @Option(
            names = "--allow-dangerous",
            description = "With --execute: also if the plan marks a change as dangerous, such as a shorter retention,"
                    + " more partitions, a removed ACL, a DENY, or the first ACL of a resource.")
    boolean allowDangerous;

    @Heading("Passwords")
    @Option(
            names = "--secret-file",
            paramLabel = "NAME/KEY=FILE",
            description = "Read the password with this secretKeyRef from a file, if its user has none yet. A user"
                    + " without a secretKeyRef has USER/password. It can be repeated.")
    Map<String, String> secretFiles = new HashMap<>();

    @Option(
            names = "--secret-env",
            paramLabel = "NAME/KEY=VARIABLE",
            description = "Like --secret-file, but read the password from an environment variable.")
    Map<String, String> secretVariables = new HashMap<>();

    @Option(
            names = "--reset-password",
            paramLabel = "USER",
            description = "Set the password of this user even if there is one. It can be repeated.")
    Set<String> resets = new HashSet<>();

    @Heading("ACLs of the cluster resource")
    @Option(
            names = "--broker-principal",
            paramLabel = "User:NAME",
            description = "The brokers' principal, which the first ACL of the cluster resource could lock out. The"
                    + " files must allow it ClusterAction, unless --super-user names it too. It can be repeated.")
    Set<String> brokerPrincipals = new TreeSet<>();

    @Option(
            names = "--own-principal",
            paramLabel = "User:NAME",
            description = "The principal of this command, which must keep Alter. The default is the user name of"
                    + " SASL/PLAIN or SCRAM, or User:ANONYMOUS without a login.")
    String ownPrincipal;

    @Option(
            names = "--super-user",
            paramLabel = "User:NAME",
            description = "Declare that the brokers' or this command's principal is in super.users, and so needs no"
                    + " ACL. A client cannot see that setting. It can be repeated.")
    Set<String> superUsers = new HashSet<>();

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        given.require("bootstrap-server");
        given.requireOne("export", "from");
        given.exclude("export", "execute", "allow-dangerous", "secret-file", "secret-env", "reset-password");
        given.exclude("export", "broker-principal", "own-principal", "super-user");
        if (!Collections.disjoint(secretFiles.keySet(), secretVariables.keySet())) {
            throw new UsageException("--secret-file and --secret-env must not name the same secret");
        }
        Stream.of(brokerPrincipals.stream(), superUsers.stream(), Stream.ofNullable(ownPrincipal))
                .flatMap(principals -> principals)
                .filter(principal -> !principal.matches("\\w+:.+"))
                .forEach(name -> {
                    throw new UsageException("A principal begins with its type, as in User:" + name);
                });
    }
}
