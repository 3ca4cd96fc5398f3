package io.barnabas.tools.erase;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.Uuid;
import io.barnabas.tools.SharedHelp;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code kafka-erase.sh}. */
final class EraseOptions {
    @Heading("The records")
    @Option(names = "--topic", paramLabel = "TOPIC", description = "A topic to search. It can be repeated.")
    Set<String> topics = new LinkedHashSet<>();

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "A file with up to 10,000 record keys, one per line, or - for standard input.")
    String keyFile;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "A record key. It can be repeated. Prefer --key-file -, because arguments show in ps and in"
                    + " the shell's history.")
    List<String> keys;

    @Option(
            names = "--key-format",
            paramLabel = "FORMAT",
            completionCandidates = RecordKeys.Formats.class,
            description =
                    "text (UTF-8, the default), or base64 or hex for binary keys. A key must match byte for byte.")
    String keyFormat = "text";

    @Heading("Erasing")
    @Option(
            names = "--execute",
            description = "Erase the records for good, and wait for a receipt from every replica. The exit code is 0"
                    + " with all receipts, 2 if the request is stored but still open, and 1 if no record has one of the"
                    + " keys. Without this option, the command only counts the records.")
    boolean execute;

    @Option(
            names = "--allow-unmatched",
            description = "Do not fail for keys that no record has, for example when you erase the same keys again.")
    boolean allowUnmatched;

    @Option(
            names = "--tombstone",
            description = "Also write a tombstone for each key, so that consumers delete their copies. A tombstone"
                    + " contains the key, and is not erased. It goes to the default partitioner's partition, and to"
                    + " every partition that has any of the keys.")
    boolean tombstone;

    @Option(
            names = "--reference",
            paramLabel = "TEXT",
            description = "Your own reference, such as a ticket, which is kept with the receipts. It is never erased,"
                    + " so it must not name the person.")
    String reference = "";

    @Option(names = "--no-wait", description = "Return as soon as the request is stored, with the exit code 2.")
    boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Stop waiting after this time. The erasure goes on. The default is 3600.")
    int timeoutSeconds = 3600;

    @Heading("Earlier requests")
    @Option(names = "--status", description = "List the requests. The exit code is 2 if one is open.")
    boolean status;

    @Option(names = "--export", description = "Print the requests with all their receipts, each as a line of JSON.")
    boolean export;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "With --status or --export: only this request, with its replicas.")
    String id;

    @Option(
            names = "--abandon",
            paramLabel = "ID",
            description = "End an open request without its missing receipts. Replicas that have not signed may keep"
                    + " the records.")
    String abandon;

    @Option(
            names = "--accept-restored",
            description = "With --topic: serve the partitions whose leaders have logs from before an erasure, such as"
                    + " restored ones. Clients can then read the erased records, until you erase them again.")
    boolean acceptRestored;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    /** Catches positional arguments. Picocli's error message would print such a word, which is probably a key. */
    @Parameters(hidden = true)
    List<String> strayWords;

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        if (strayWords != null) {
            throw new UsageException(
                    "An argument belongs to no option", "repeat --key for each key, and quote a key with blanks.");
        }
        given.require("bootstrap-server");
        given.requireOne("topic", "status", "export", "abandon");
        for (String action : List.of("status", "export", "abandon", "accept-restored")) {
            given.exclude(action, "key", "key-file", "key-format", "execute");
        }
        if (acceptRestored) {
            given.require("topic");
        } else if (given.has("topic")) {
            given.requireOne("key-file", "key");
        }
        for (String option : given.among("allow-unmatched", "tombstone", "reference", "no-wait", "timeout")) {
            if (!execute) {
                throw new UsageException("--" + option + " needs --execute");
            }
        }
        given.exclude("json", "export", "abandon", "accept-restored");
        // A tombstone has to wait for the end offsets.
        given.exclude("no-wait", "tombstone", "timeout");
        if (id != null && !status && !export) {
            throw new UsageException("--id needs --status or --export");
        }
        if (timeoutSeconds < 0) {
            throw new UsageException("--timeout must not be negative");
        }
    }

    /** The argument of {@code --id} or {@code --abandon}, or zero without them. */
    Uuid requestId() {
        String text = id != null ? id : abandon;
        try {
            return text == null ? Uuid.ZERO_UUID : Uuid.fromString(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException("The id of a request has 22 characters", "--status lists the requests.");
        }
    }
}
