package io.barnabas.tools.console;

import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.clients.ClientConfigs;
import io.barnabas.clients.consumer.AcknowledgeType;
import io.barnabas.clients.consumer.ConsumerConfig;
import io.barnabas.tools.Bootstrap;
import io.barnabas.tools.KeyValues;
import io.barnabas.tools.SharedHelp;
import io.barnabas.tools.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of {@code kafka-console-share-consumer.sh}, with the option names of Apache Kafka 4.4. */
final class ConsoleShareConsumerOptions {
    private static final String DEFAULT_NAME = "console-share-consumer";

    @Heading("What to read")
    @Option(names = "--topic", paramLabel = "NAME", description = "The topic to read. Required.")
    String topic;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "The share group. A new one starts at the end of the topic. Default: " + DEFAULT_NAME + ".")
    String group;

    /** Not supported. It is declared so that users of the console consumer get advice instead of a syntax error. */
    @Option(names = "--from-beginning", hidden = true)
    boolean fromBeginning;

    @Mixin
    final Bootstrap bootstrap = new Bootstrap();

    @Option(
            names = {"--command-config", "--consumer-config"},
            paramLabel = "FILE",
            description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Option(
            names = {"--command-property", "--consumer-property"},
            paramLabel = "KEY=VALUE",
            description = "A consumer setting. It overrides the file. Repeatable.")
    List<String> commandProperties = new ArrayList<>();

    @Heading("When to stop")
    @Option(
            names = "--max-messages",
            paramLabel = "N",
            description = "Stop after this number of records, and take no others. Default: no limit.")
    int maxMessages = -1;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            description = "Stop after this time without a record. Default: wait until Ctrl-C.")
    long timeoutMs = -1;

    @Heading("What becomes of a record (default: it is accepted once it is printed)")
    @Option(
            names = "--release",
            description =
                    "Give it back to the group. It comes again until it reaches the delivery limit, 5 by default.")
    boolean release;

    @Option(names = "--reject", description = "Give it up. It goes to the group's dead-letter topic, if there is one.")
    boolean reject;

    @Option(
            names = "--reject-message-on-error",
            description = "Reject a record that cannot be formatted and go on. Default: release it and stop.")
    boolean rejectOnError;

    @Heading("Format of the output")
    @Option(
            names = {"--formatter-property", "--property"},
            paramLabel = "KEY=VALUE",
            description = {
                "How to print a record. Repeatable.",
                "print.delivery=true adds how often the record has been delivered, print.epoch=true its leader epoch.",
                "The settings of kafka-console-consumer.sh work too, such as print.key, print.partition, print.offset"
                        + " and print.headers."
            })
    List<String> properties = new ArrayList<>();

    @Mixin
    final FormatOptions format = new FormatOptions();

    @Option(names = "--enable-systest-events", description = "Print shutdown_complete at the end, for test frameworks.")
    boolean systestEvents;

    /**
     * The settings of the consumer. Options override the file, and both override this tool's defaults.
     *
     * @throws UsageException if the options do not go together
     */
    Map<String, String> consumerSettings(PrintStream err) throws IOException {
        if (topic == null) {
            throw UsageException.missing("topic");
        }
        if (release && reject) {
            throw new UsageException("Options release and reject cannot be specified together.");
        }
        Map<String, String> settings = commandConfig == null ? new HashMap<>() : Tool.propertiesFrom(commandConfig);
        Map<String, String> extra = KeyValues.parse(commandProperties);
        String groupId = ConsoleReader.groupId(group, extra, settings, "--command-property and --command-config");
        settings.putAll(extra);
        settings.put(ConsumerConfig.GROUP_ID, groupId == null ? DEFAULT_NAME : groupId);
        settings.put(ClientConfigs.BOOTSTRAP_SERVERS, bootstrap.servers(err));
        settings.putIfAbsent(ClientConfigs.CLIENT_ID, DEFAULT_NAME);
        Tool.suitCommand(settings);
        return settings;
    }

    AcknowledgeType outcome() {
        if (release) {
            return AcknowledgeType.RELEASE;
        }
        return reject ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }
}
