package io.barnabas.server.handler;

import static io.barnabas.common.acl.AclOperation.ALL;
import static io.barnabas.common.acl.AclOperation.ALTER;
import static io.barnabas.common.acl.AclOperation.ALTER_CONFIGS;
import static io.barnabas.common.acl.AclOperation.DELETE;
import static io.barnabas.common.acl.AclOperation.DESCRIBE;
import static io.barnabas.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static io.barnabas.common.acl.AclOperation.READ;
import static io.barnabas.common.acl.AclOperation.WRITE;

import io.barnabas.acl.Acls;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.server.security.AclAdmin;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.FixedAcls;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/**
 * Allows a client what its name says: {@code topic_Read} has one permission, {@code both_TxWrite_TopicWrite} two. They
 * are for the topics t and gone, the group g, the transactional id x and the cluster.
 */
final class NamedClient implements Authorizer {
    private static final Map<ResourceType, Set<String>> RESOURCES = Map.of(
            ResourceType.TOPIC, Set.of("t", "gone"),
            ResourceType.GROUP, Set.of("g"),
            ResourceType.TRANSACTIONAL_ID, Set.of("x"),
            ResourceType.CLUSTER, Set.of(ResourceType.CLUSTER_NAME));

    private static final Map<String, ResourceType> TYPES = Map.of(
            "topic", ResourceType.TOPIC,
            "group", ResourceType.GROUP,
            "txid", ResourceType.TRANSACTIONAL_ID,
            "tx", ResourceType.TRANSACTIONAL_ID,
            "cluster", ResourceType.CLUSTER);

    /** Permissions that include a weaker one. */
    private static final Map<AclOperation, Set<AclOperation>> STRONGER = Map.of(
            DESCRIBE, Set.of(READ, WRITE, DELETE, ALTER),
            DESCRIBE_CONFIGS, Set.of(ALTER_CONFIGS));

    private record Permission(ResourceType type, AclOperation operation) {
        boolean covers(AclOperation wanted) {
            return operation == ALL
                    || operation == wanted
                    || STRONGER.getOrDefault(wanted, Set.of()).contains(operation);
        }
    }

    private static final Pattern PERMISSION = Pattern.compile("(?i:(topic|group|txid|tx|cluster))_?([A-Z][A-Za-z]*)");

    private static final Set<String> ENTRIES = Set.of("handledBy", "authorizing");
    private static final Pattern CALLBACKS = Pattern.compile("CompletableFuture|\\.coordinator\\.|java.lang.Thread");

    /** The stacks of questions that were asked outside of a handler and of {@link RequestContext#authorizing}. */
    static final Set<String> CALLED_IN_CALLBACKS = ConcurrentHashMap.newKeySet();

    private final List<Permission> permissions = new ArrayList<>();

    NamedClient(String name) {
        for (Matcher words = PERMISSION.matcher(name); words.find(); ) {
            ResourceType type = TYPES.get(words.group(1).toLowerCase(Locale.ROOT));
            String operation = words.group(2).replaceAll("(?<=.)([A-Z])", "_$1").toUpperCase(Locale.ROOT);
            permissions.add(new Permission(type, AclOperation.valueOf(operation)));
        }
    }

    /** The same permissions for Apache's admin client. */
    List<AclBinding> acls(String principal) {
        List<AclBinding> acls = new ArrayList<>();
        for (Permission permission : permissions) {
            AccessControlEntry entry = new AccessControlEntry(
                    principal,
                    "*",
                    org.apache.kafka.common.acl.AclOperation.valueOf(
                            permission.operation().name()),
                    AclPermissionType.ALLOW);
            for (String resource : RESOURCES.get(permission.type())) {
                var type = org.apache.kafka.common.resource.ResourceType.valueOf(
                        permission.type().name());
                acls.add(new AclBinding(new ResourcePattern(type, resource, PatternType.LITERAL), entry));
            }
        }
        return acls;
    }

    @Override
    public boolean authorize(
            AuthorizableRequest request, AclOperation operation, ResourceType type, String name, Audit audit) {
        return authorizeByResourceType(request, operation, type)
                && RESOURCES.get(type).contains(name);
    }

    @Override
    public boolean authorizeByResourceType(AuthorizableRequest request, AclOperation operation, ResourceType type) {
        noteIfCalledInACallback();
        return permissions.stream().anyMatch(permission -> permission.type() == type && permission.covers(operation));
    }

    /** Callbacks of futures and of coordinators run on threads that a third-party authorizer must not block. */
    private static void noteIfCalledInACallback() {
        List<StackFrame> callers = StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> !ENTRIES.contains(frame.getMethodName()))
                        .toList());
        if (callers.stream()
                .anyMatch(frame -> CALLBACKS.matcher(frame.getClassName()).find())) {
            CALLED_IN_CALLBACKS.add(callers.toString());
        }
    }

    @Override
    public Optional<AclAdmin> acls() {
        return Optional.of(new AclAdmin.Stored(new FixedAcls(Acls.EMPTY)));
    }
}
