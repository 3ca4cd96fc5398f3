package io.barnabas.tools.acls;

import io.barnabas.acl.Acls;
import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.ToolException;
import io.barnabas.tools.admin.AdminTool;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-acls.sh}: lists, adds, removes and explains ACLs. */
@UsesCluster(changedBy = {"--add", "--remove"})
@Command(
        name = "kafka-acls.sh",
        description = "Lists, adds, removes and explains ACLs, the rules for who may do what in the cluster.",
        footer = {
            "# Let alice write to a topic",
            "kafka-acls.sh --bootstrap-server localhost:9092"
                    + " --add --allow-principal User:alice --producer --topic salaries",
            "# Show the ACLs of the topic",
            "kafka-acls.sh --bootstrap-server localhost:9092 --list --topic salaries",
            "# Remove all of them",
            "kafka-acls.sh --bootstrap-server localhost:9092 --remove --topic salaries --force"
        })
public final class AclCommand extends AdminTool {
    private static final Set<String> AUTHORIZERS =
            Set.of("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");

    @Mixin
    final AclCommandOptions options = new AclCommandOptions();

    private final AclArguments arguments = new AclArguments(options);
    private final BufferedReader in;

    AclCommand(InputStream in, PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
        this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    public static void main(String[] args) {
        exit(new AclCommand(System.in, System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        options.check(given());
        if (options.add) {
            Map<ResourcePattern, Set<AccessControlEntry>> additions = arguments.additions();
            try (AclService acls = connect()) {
                add(acls, additions);
            }
        } else if (options.remove) {
            Map<ResourcePatternFilter, Set<AccessControlEntry>> removals = arguments.entries();
            try (AclService acls = connect()) {
                remove(acls, removals);
            }
        } else if (!options.explain.isEmpty()) {
            AclExplanation explanation = AclExplanation.parse(options.explain);
            try (AclService acls = connect()) {
                options.json.print(AclAnswer.to(explanation, Acls.of(acls.describe(explanation.relevant()))), out);
            }
        } else {
            List<String> principals = AclArguments.principals(options.principals);
            try (AclService acls = connect()) {
                list(acls, principals);
            }
        }
        return SUCCESS;
    }

    private AclService connect() throws IOException, ExecutionException, InterruptedException {
        if (options.bootstrapServer != null) {
            return AclService.of(connect(options.bootstrapServer, options.commandConfig, null));
        }
        Map<String, String> settings = options.authorizerSettings();
        err.println("Warning: --authorizer-properties is deprecated. Use --bootstrap-server once a broker runs.");
        if (options.authorizer != null && !AUTHORIZERS.contains(options.authorizer)) {
            throw new ToolException("java.lang.ClassNotFoundException", options.authorizer);
        }
        return ZooKeeperAcls.connect(settings, options.zooKeeperTlsFile);
    }

    private void add(AclService acls, Map<ResourcePattern, Set<AccessControlEntry>> additions)
            throws ExecutionException, InterruptedException {
        // A broker may refuse these. That must happen first, or else the ALLOW that they should restrict would stay.
        List<AclBinding> doubtful = additions.entrySet().stream()
                .flatMap(addition -> addition.getValue().stream()
                        .filter(AccessControlEntry::deniesNobody)
                        .map(entry -> new AclBinding(addition.getKey(), entry)))
                .toList();
        if (!doubtful.isEmpty()) {
            acls.create(doubtful);
        }
        for (Map.Entry<ResourcePattern, Set<AccessControlEntry>> addition : additions.entrySet()) {
            ResourcePattern pattern = addition.getKey();
            out.println("Adding ACLs for resource `" + pattern + "`: \n " + AclList.lines(addition.getValue()) + " \n");
            pattern.warning().ifPresent(warning -> err.println("Warning: " + warning));
            acls.create(addition.getValue().stream()
                    .map(entry -> new AclBinding(pattern, entry))
                    .toList());
            addition.getValue().stream()
                    .filter(AccessControlEntry::deniesNobody)
                    .map(AccessControlEntry::host)
                    .distinct()
                    .forEach(host -> err.println("Warning: The DENY for the host " + host + " has no effect. "
                            + AccessControlEntry.HOST_ADVICE));
        }
    }

    private void remove(AclService acls, Map<ResourcePatternFilter, Set<AccessControlEntry>> removals)
            throws ExecutionException, InterruptedException, IOException {
        for (Map.Entry<ResourcePatternFilter, Set<AccessControlEntry>> removal : removals.entrySet()) {
            ResourcePatternFilter resource = removal.getKey();
            Set<AccessControlEntry> entries = removal.getValue();
            String question = entries.isEmpty()
                    ? "Are you sure you want to delete all ACLs for resource filter `" + resource + "`? (y/n)"
                    : "Are you sure you want to remove ACLs: \n " + AclList.lines(entries)
                            + " \n from resource filter `" + resource + "`? (y/n)";
            if (isConfirmed(question)) {
                acls.delete(
                        entries.isEmpty()
                                ? List.of(new AclBindingFilter(resource, AccessControlEntryFilter.ANY))
                                : entries.stream()
                                        .map(entry ->
                                                new AclBindingFilter(resource, AccessControlEntryFilter.of(entry)))
                                        .toList());
            }
        }
    }

    private boolean isConfirmed(String question) throws IOException {
        if (options.force) {
            return true;
        }
        out.println(question);
        out.flush();
        String answer = in.readLine();
        if (answer == null) {
            throw new TerseException(
                    "The input has ended without an answer, so these ACLs stay.",
                    "--force removes them without a question.");
        }
        return "y".equalsIgnoreCase(answer);
    }

    private void list(AclService acls, List<String> principals) throws ExecutionException, InterruptedException {
        Set<AclBinding> found = new LinkedHashSet<>();
        Set<ResourcePatternFilter> resources = arguments.resources();
        for (ResourcePatternFilter resource : resources.isEmpty() ? Set.of(ResourcePatternFilter.ANY) : resources) {
            found.addAll(acls.describe(new AclBindingFilter(resource, AccessControlEntryFilter.ANY)));
        }
        options.json.print(new AclList(found, principals), out);
    }

    /** Apache's command reports failures on standard output. */
    @Override
    protected int failed(Exception failure) {
        return failed(options.json.messages(out, err), "Error while executing ACL command: ", failure);
    }
}
