package io.barnabas.tools.acls;

import io.barnabas.tools.Options;
import io.barnabas.tools.UsageException;
import java.io.PrintStream;
import java.util.List;

/** Defines and validates the options of {@code kafka-acls.sh}. */
final class AclCommandOptions {
    static final String BOOTSTRAP = "bootstrap-server";
    static final String COMMAND_CONFIG = "command-config";
    static final String AUTHORIZER = "authorizer";
    static final String AUTHORIZER_PROPERTIES = "authorizer-properties";
    static final String ZK_TLS_FILE = "zk-tls-config-file";
    static final String ADD = "add";
    static final String REMOVE = "remove";
    static final String LIST = "list";
    /** An option that Apache's command lacks. It takes a user, an operation and a resource. */
    static final String EXPLAIN = "explain";

    static final String TOPIC = "topic";
    static final String GROUP = "group";
    static final String CLUSTER = "cluster";
    static final String TRANSACTIONAL_ID = "transactional-id";
    static final String DELEGATION_TOKEN = "delegation-token";
    static final String USER = "user-principal";
    static final String PATTERN_TYPE = "resource-pattern-type";
    static final String OPERATION = "operation";
    static final String ALLOW_PRINCIPAL = "allow-principal";
    static final String DENY_PRINCIPAL = "deny-principal";
    static final String ALLOW_HOST = "allow-host";
    static final String DENY_HOST = "deny-host";
    static final String PRINCIPAL = "principal";
    static final String PRODUCER = "producer";
    static final String CONSUMER = "consumer";
    static final String IDEMPOTENT = "idempotent";
    static final String FORCE = "force";

    private static final int EXPLAIN_WORDS = 3;

    private static final String DEPRECATED =
            "Warning: support for ACL configuration directly through the authorizer is "
                    + "deprecated and will be removed in a future release. Please use --bootstrap-server instead to set ACLs "
                    + "through the admin client.";

    private AclCommandOptions() {}

    static Options model() {
        return new Options("kafka-acls")
                .flags(ADD, REMOVE, LIST, CLUSTER, PRODUCER, CONSUMER, IDEMPOTENT, FORCE, "help", "version")
                .arguments(BOOTSTRAP, COMMAND_CONFIG, AUTHORIZER, AUTHORIZER_PROPERTIES, ZK_TLS_FILE)
                .arguments(TOPIC, GROUP, TRANSACTIONAL_ID, DELEGATION_TOKEN, USER, PATTERN_TYPE)
                .arguments(OPERATION, ALLOW_PRINCIPAL, DENY_PRINCIPAL, ALLOW_HOST, DENY_HOST, PRINCIPAL)
                .severalArguments(EXPLAIN, EXPLAIN_WORDS);
    }

    /**
     * Reports incompatible options with Apache's messages, in Apache's order.
     *
     * @throws UsageException when options are incompatible
     */
    static void check(Options options, PrintStream err) {
        boolean direct = !options.has(BOOTSTRAP);
        throwIf(!direct && options.has(AUTHORIZER), "Only one of --bootstrap-server or --authorizer must be specified");
        if (direct) {
            throwIf(!options.has(AUTHORIZER_PROPERTIES), "Missing required argument \"[authorizer-properties]\"");
            err.println(DEPRECATED);
        }
        throwIf(
                direct && options.has(COMMAND_CONFIG),
                "The --command-config option can only be used with --bootstrap-server option");
        throwIf(
                !direct && options.has(AUTHORIZER_PROPERTIES),
                "The --authorizer-properties option can only be used with --authorizer option");
        long actions = List.of(ADD, REMOVE, LIST, EXPLAIN).stream()
                .filter(options::has)
                .count();
        throwIf(actions != 1, "Command must include exactly one action: --list, --add, --remove. ");
        throwIfBoth(options, LIST, List.of(PRODUCER, CONSUMER, ALLOW_HOST, ALLOW_PRINCIPAL, DENY_HOST, DENY_PRINCIPAL));
        throwIfBoth(options, PRODUCER, List.of(OPERATION, DENY_PRINCIPAL, DENY_HOST));
        throwIfBoth(options, CONSUMER, List.of(OPERATION, DENY_PRINCIPAL, DENY_HOST));
        throwIf(
                options.has(PRINCIPAL) && !options.has(LIST),
                "The --principal option is only available if --list is set");
        throwIf(options.has(PRODUCER) && !options.has(TOPIC), "With --producer you must specify a --topic");
        throwIf(
                options.has(IDEMPOTENT) && !options.has(PRODUCER),
                "The --idempotent option is only available if --producer is set");
        boolean foreign = !options.has(PRODUCER) && (options.has(CLUSTER) || options.has(TRANSACTIONAL_ID));
        throwIf(
                options.has(CONSUMER) && (!options.has(TOPIC) || !options.has(GROUP) || foreign),
                "With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option "
                        + "should be specified.");
    }

    private static void throwIf(boolean wrong, String message) {
        if (wrong) {
            throw new UsageException(message);
        }
    }

    private static void throwIfBoth(Options options, String option, List<String> others) {
        for (String other : others) {
            throwIf(
                    options.has(option) && options.has(other),
                    "Option \"[" + option + "]\" can't be used with option \"[" + other + "]\"");
        }
    }
}
