package io.barnabas.tools.encryption;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.SharedHelp;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options of {@code kafka-encryption.sh}. */
final class EncryptionOptions {
    @Heading("Actions (choose one)")
    @Option(
            names = "--create-key-file",
            paramLabel = "FILE",
            description = "Create a file with a new master key. It needs no cluster.")
    String newKeyFile;

    @Option(
            names = "--status",
            description =
                    "Print the default, the master keys, and how the replicas are stored. The exit code is 2 if it lists problems.")
    boolean status;

    @Option(names = "--enable", description = "Encrypt the records, the existing ones too, and show the progress.")
    boolean enable;

    @Option(names = "--disable", description = "Decrypt the records, and show the progress.")
    boolean disable;

    @Option(
            names = "--rotate",
            description = "Have all brokers change to the newest master key, with new keys for new records. It rewrites"
                    + " no records. With Vault, rotate the key there first.")
    boolean rotate;

    @Option(
            names = "--verify-backup",
            paramLabel = "FILE",
            description = "Check that this copy of the key file has every master key that the brokers need. The exit"
                    + " code is 2 if that is not proven.")
    String backup;

    @Heading("For --enable and --disable (choose one)")
    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description =
                    "Change this topic, whatever the default is. It can be repeated. With --status: list its replicas.")
    Set<String> topics = new LinkedHashSet<>();

    @Option(
            names = "--default",
            description =
                    "Change the cluster's default. All topics without a setting of their own follow it, internal ones too.")
    boolean byDefault;

    @Option(
            names = "--all",
            description = "With --disable: remove the default and the setting of every topic, and wait until Apache"
                    + " Kafka can open the log directories.")
    boolean all;

    @Heading("For --rotate")
    @Option(names = "--key-file", paramLabel = "FILE", description = "First add a new master key to this file.")
    String keyFile;

    @Heading("For --enable, --disable and --rotate")
    @Option(
            names = "--no-wait",
            description = "Return as soon as the brokers have the request. Otherwise the exit code is 0 when all"
                    + " replicas have finished, and 2 if some are left.")
    boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Stop waiting after this time. The brokers go on. The default is 3600.")
    int timeoutSeconds = 3600;

    @Heading("Connection")
    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description = "Brokers to contact first, separated by commas. Required, except for --create-key-file.")
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        given.requireOne("status", "enable", "disable", "rotate", "verify-backup", "create-key-file");
        if (newKeyFile == null) {
            given.require("bootstrap-server");
        }
        if (all && !disable) {
            throw new UsageException("--all needs --disable", "--enable --default encrypts the whole cluster.");
        }
        if (enable) {
            given.requireOne("topic", "default");
        } else if (disable) {
            given.requireOne("topic", "default", "all");
        }
        if (keyFile != null && !rotate) {
            throw new UsageException("--key-file needs --rotate", "the brokers take the file from server.properties.");
        }
        for (String action : List.of("status", "verify-backup", "create-key-file")) {
            given.exclude(action, "default", "no-wait", "timeout");
        }
        given.exclude("topic", "rotate", "verify-backup", "create-key-file");
        given.exclude("rotate", "default");
        given.exclude("create-key-file", "json");
        given.exclude("no-wait", "timeout");
        if (timeoutSeconds < 0) {
            throw new UsageException("--timeout must not be negative");
        }
    }
}
