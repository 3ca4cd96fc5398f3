package io.barnabas.tools.acls;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.common.acl.PatternType;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code kafka-acls.sh}. */
final class AclCommandOptions {
    @Heading("Actions (choose one)")
    @Option(names = "--list", description = "Print the ACLs of the named resources, or all ACLs.")
    boolean list;

    @Option(names = "--add", description = "Add ACLs to the named resources.")
    boolean add;

    @Option(
            names = "--remove",
            description = "Remove ACLs from the named resources: all of them unless you name principals.")
    boolean remove;

    @Option(
            names = "--explain",
            paramLabel = "USER OPERATION RESOURCE",
            arity = "3",
            hideParamSyntax = true,
            description = "Say whether a user may do something, and which ACL decides: alice Read topic:orders.")
    List<String> explain = new ArrayList<>();

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(names = "--command-config", paramLabel = "FILE", description = SharedHelp.CLIENT_SETTINGS)
    String commandConfig;

    @Heading("Resources")
    @Option(names = "--topic", paramLabel = "NAME", description = "A topic, or '*' for all topics. Repeatable.")
    List<String> topics = new ArrayList<>();

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "A consumer group, or '*' for all groups. Repeatable.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--cluster", description = "The cluster itself.")
    boolean cluster;

    @Option(
            names = "--transactional-id",
            paramLabel = "ID",
            description = "A producer's transactional.id, or '*' for all. Repeatable.")
    List<String> transactionalIds = new ArrayList<>();

    @Option(
            names = "--delegation-token",
            paramLabel = "ID",
            description = "A delegation token, or '*' for all. Repeatable.")
    List<String> delegationTokens = new ArrayList<>();

    @Option(
            names = "--user-principal",
            paramLabel = "PRINCIPAL",
            description = "A user for whom others create or describe delegation tokens. Repeatable.")
    List<String> users = new ArrayList<>();

    @Option(
            names = "--resource-pattern-type",
            paramLabel = "TYPE",
            converter = PatternTypes.class,
            completionCandidates = PatternTypes.class,
            description = "How names match: literal (the default) or prefixed. --list and --remove also take any"
                    + " (ACLs of both types with this name) and match (all ACLs that apply to this name).")
    PatternType patternType = PatternType.LITERAL;

    @Heading("Permissions for --add and --remove")
    @Option(
            names = "--allow-principal",
            paramLabel = "PRINCIPAL",
            description = "Who is allowed, such as User:alice, or 'User:*' for everyone. Repeatable.")
    List<String> allowPrincipals = new ArrayList<>();

    @Option(
            names = "--allow-host",
            paramLabel = "IP",
            description = "The address from which they are allowed. Repeatable. Default: all.")
    List<String> allowHosts = new ArrayList<>();

    @Option(
            names = "--deny-principal",
            paramLabel = "PRINCIPAL",
            description = "Who is denied, even if another ACL allows them. Repeatable.")
    List<String> denyPrincipals = new ArrayList<>();

    @Option(
            names = "--deny-host",
            paramLabel = "IP",
            description = "The address from which they are denied. Repeatable. Default: all.")
    List<String> denyHosts = new ArrayList<>();

    @Option(
            names = "--operation",
            paramLabel = "NAME",
            description = "Read, Write, Create, Delete, Alter, Describe, AlterConfigs, DescribeConfigs,"
                    + " ClusterAction, IdempotentWrite, CreateTokens, DescribeTokens or All. Repeatable."
                    + " Default: All.")
    List<String> operations = new ArrayList<>();

    @Option(
            names = "--producer",
            description = "Instead of --operation: Write, Describe and Create for each --topic, and Write and"
                    + " Describe for each --transactional-id.")
    boolean producer;

    @Option(names = "--idempotent", description = "With --producer: also IdempotentWrite for the cluster.")
    boolean idempotent;

    @Option(
            names = "--consumer",
            description = "Instead of --operation: Read and Describe for each --topic, and Read for each --group.")
    boolean consumer;

    @Heading("Other options")
    @Option(
            names = "--principal",
            paramLabel = "PRINCIPAL",
            description = "With --list: print only the ACLs of this principal. Repeatable.")
    List<String> principals = new ArrayList<>();

    @Option(names = "--force", description = "With --remove: do not ask for confirmation.")
    boolean force;

    @Mixin
    final JsonOption json = new JsonOption();

    @Heading("Directly in ZooKeeper, instead of --bootstrap-server (deprecated)")
    @Option(
            names = "--authorizer-properties",
            paramLabel = "KEY=VALUE",
            description =
                    "A setting such as zookeeper.connect=localhost:2181. This works before any broker runs. Repeatable.")
    List<String> authorizerProperties = new ArrayList<>();

    @Option(
            names = "--zk-tls-config-file",
            paramLabel = "FILE",
            description = "A properties file with the zookeeper.ssl.* settings.")
    String zooKeeperTlsFile;

    @Option(
            names = "--authorizer",
            paramLabel = "CLASS",
            description = "No effect. Classes other than Kafka's AclAuthorizer and SimpleAclAuthorizer are refused.")
    String authorizer;

    /** The values of {@code --resource-pattern-type}, in any case. */
    static final class PatternTypes implements ITypeConverter<PatternType>, Iterable<String> {
        private static final List<String> NAMES = List.of("literal", "prefixed", "any", "match");

        @Override
        public PatternType convert(String name) {
            if (!NAMES.contains(name.toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException(name);
            }
            return PatternType.valueOf(name.toUpperCase(Locale.ROOT));
        }

        @Override
        public Iterator<String> iterator() {
            return NAMES.iterator();
        }
    }

    /** @throws UsageException when the options do not go together */
    void check(GivenOptions given) {
        boolean direct = bootstrapServer == null;
        throwIf(!direct && authorizer != null, "Only one of --bootstrap-server or --authorizer must be specified");
        if (direct && authorizerProperties.isEmpty()) {
            throw UsageException.missing(authorizer == null ? "bootstrap-server" : "authorizer-properties");
        }
        throwIf(
                direct && commandConfig != null,
                "The --command-config option can only be used with --bootstrap-server option");
        given.exclude("authorizer-properties", "bootstrap-server");
        throwIf(
                given.among("add", "remove", "list", "explain").size() != 1,
                "Command must include exactly one action: --list, --add, --remove.");
        given.exclude("json", "add", "remove");
        given.exclude("list", "producer", "consumer", "allow-host", "allow-principal", "deny-host", "deny-principal");
        given.exclude("producer", "operation", "deny-principal", "deny-host");
        given.exclude("consumer", "operation", "deny-principal", "deny-host");
        throwIf(!principals.isEmpty() && !list, "The --principal option is only available if --list is set");
        throwIf(producer && topics.isEmpty(), "With --producer you must specify a --topic");
        throwIf(idempotent && !producer, "The --idempotent option is only available if --producer is set");
        throwIf(
                consumer && (topics.isEmpty() || groups.isEmpty()),
                "With --consumer you must specify a --topic and a --group");
        if (!producer) {
            given.exclude("consumer", "cluster", "transactional-id");
        }
    }

    /** @throws UsageException if one of the {@code --authorizer-properties} has no value */
    Map<String, String> authorizerSettings() {
        Map<String, String> settings = new HashMap<>();
        for (String property : authorizerProperties) {
            String[] parts = property.split("=", 2);
            throwIf(parts.length < 2 || parts[1].isEmpty(), "Missing value for key " + parts[0]);
            settings.put(parts[0].trim(), parts[1].trim());
        }
        return settings;
    }

    private static void throwIf(boolean wrong, String message) {
        if (wrong) {
            throw new UsageException(message);
        }
    }
}
