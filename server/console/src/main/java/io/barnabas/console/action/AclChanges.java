package io.barnabas.console.action;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.CreateAclsRequestData;
import io.barnabas.common.message.CreateAclsRequestData.AclCreation;
import io.barnabas.common.message.CreateAclsResponseData;
import io.barnabas.common.message.DeleteAclsRequestData;
import io.barnabas.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.barnabas.common.message.DeleteAclsResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.PooledAuthorizer;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Section;
import io.barnabas.http.Request;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicNames;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Creates and deletes ACLs. */
final class AclChanges {
    private static final int MAX_VERSION = 3;
    private static final Pattern WITH_TYPE = Pattern.compile("[A-Za-z]+:.+");
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}|.*:.*");

    private final BrokerClient brokers;
    private final int brokerId;
    private final PooledAuthorizer authorizer;
    private final Supplier<BrokerIdentity> identity;
    private final UserNames users;
    private final AclEffect effect;

    AclChanges(
            BrokerClient brokers,
            int brokerId,
            Supplier<MetadataImage> metadata,
            PooledAuthorizer authorizer,
            Supplier<BrokerIdentity> identity) {
        this.brokers = brokers;
        this.brokerId = brokerId;
        this.authorizer = authorizer;
        this.identity = identity;
        this.users = new UserNames(brokers, brokerId);
        this.effect = new AclEffect(users, metadata);
    }

    /** The presets give the permissions of {@code kafka-acls.sh --producer} and {@code --consumer}. */
    ActionPlan planCreation(Request request, User user) {
        Checks.clusterPermission(user, ApiKeys.CREATE_ACLS, AclOperation.ALTER);
        String name = required(request, "principal");
        String principal = WITH_TYPE.matcher(name).matches() && !UserNames.hasPrefix(name)
                ? name
                : KafkaPrincipal.USER_TYPE + ":" + users.name(request.parameter("principal"), user);
        String host = host(UserNames.trim(request.parameter("host")));
        String preset = request.parameter("add");
        if (!preset.equals("producer") && !preset.equals("consumer")) {
            AclBinding acl = single(request, principal, host);
            return creation(describe(acl), List.of(acl), user);
        }
        ResourcePattern topic = pattern(ResourceType.TOPIC, required(request, "topic"));
        Map<ResourcePattern, List<AclOperation>> allowed = new LinkedHashMap<>();
        if (preset.equals("consumer")) {
            allowed.put(topic, List.of(AclOperation.READ, AclOperation.DESCRIBE));
            allowed.put(pattern(ResourceType.GROUP, required(request, "group")), List.of(AclOperation.READ));
        } else {
            allowed.put(topic, List.of(AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE));
            String id = UserNames.trim(request.parameter("transactional-id"));
            if (!id.isEmpty()) {
                allowed.put(
                        pattern(ResourceType.TRANSACTIONAL_ID, id), List.of(AclOperation.WRITE, AclOperation.DESCRIBE));
            }
        }
        List<AclBinding> acls = new ArrayList<>();
        allowed.forEach((pattern, operations) -> operations.forEach(operation -> acls.add(
                new AclBinding(pattern, new AccessControlEntry(principal, host, operation, AclPermissionType.ALLOW)))));
        String resources = allowed.keySet().stream().map(AclChanges::describe).collect(Collectors.joining(" and "));
        return creation("Allow " + principal + from(host) + " as a " + preset + " on " + resources, acls, user);
    }

    private static AclBinding single(Request request, String principal, String host) {
        ResourceType type = ResourceType.ofName(request.parameter("type"));
        AclOperation operation = AclOperation.ofTitle(request.parameter("operation"));
        AclPermissionType permission = AclPermissionType.ofTitle(request.parameter("permission"));
        var entry = new AccessControlEntry(principal, host, operation, permission);
        if (type.operations().isEmpty() || !entry.isValid()) {
            throw new ActionException("Choose Allow or Deny, an operation, and a type of resource.");
        } else if (operation != AclOperation.ALL && !type.operations().contains(operation)) {
            throw new ActionException(type.title() + " has no operation " + operation.title() + ". It has "
                    + type.operations().stream()
                            .sorted()
                            .map(AclOperation::title)
                            .collect(Collectors.joining(", ")) + ".");
        }
        return new AclBinding(pattern(type, resource(type, request)), entry);
    }

    private static String resource(ResourceType type, Request request) {
        if (type == ResourceType.CLUSTER) {
            if (!List.of("", ResourceType.CLUSTER_NAME).contains(UserNames.trim(request.parameter("name")))) {
                throw new ActionException(
                        "An ACL on the cluster has no name. Remove the name, or choose another resource.");
            }
            return ResourceType.CLUSTER_NAME;
        }
        String name = required(request, "name");
        // Brokers compare a User resource with the whole principal that owns a delegation token.
        return type == ResourceType.USER && !name.equals(ResourcePattern.WILDCARD) && !name.contains(":")
                ? KafkaPrincipal.USER_TYPE + ":" + name
                : name;
    }

    private static String required(Request request, String field) {
        String value = UserNames.trim(request.parameter(field));
        if (value.isEmpty()) {
            throw new ActionException("Enter a " + field + ".");
        }
        return value;
    }

    /**
     * Converts the form's resource to a pattern. {@code shop.*} becomes a prefix, because Kafka would treat the asterisk as an ordinary
     * character.
     */
    private static ResourcePattern pattern(ResourceType type, String name) {
        int asterisk = name.indexOf('*');
        if (asterisk >= 0 && asterisk < name.length() - 1) {
            throw new ActionException("A * can only stand at the end of a name, as in shop.*");
        }
        String start = asterisk > 0 ? name.substring(0, asterisk) : name;
        if (type == ResourceType.TOPIC && asterisk != 0 && TopicNames.whyInvalid(start) != null) {
            throw new ActionException(
                    "No topic can match " + name + ". Enter one name, a prefix such as shop.*, or * for all topics.");
        }
        return new ResourcePattern(type, start, asterisk > 0 ? PatternType.PREFIXED : PatternType.LITERAL);
    }

    /** Normalizes a host to Java's form of an address, because brokers compare it as text. */
    private static String host(String text) {
        if (text.isEmpty() || text.equals(AccessControlEntry.ANY_HOST)) {
            return AccessControlEntry.ANY_HOST;
        }
        List<InetAddress> found = IP_ADDRESS.matcher(text).matches() ? BrokerIdentity.resolve(text) : List.of();
        if (found.isEmpty()) {
            throw new ActionException(
                    "The host must be one IP address, or empty for all. ACLs match no names or ranges.");
        }
        return found.get(0).getHostAddress();
    }

    private ActionPlan creation(String title, List<AclBinding> wanted, User user) {
        List<AclBinding> present = present();
        List<AclBinding> added =
                wanted.stream().filter(acl -> !present.contains(acl)).toList();
        if (added.isEmpty()) {
            throw new ActionException("There is nothing to add: this is in the ACLs already.");
        }
        return plan(ApiKeys.CREATE_ACLS, title, present, added, user);
    }

    ActionPlan planDeletion(Request request, User user) {
        Checks.clusterPermission(user, ApiKeys.DELETE_ACLS, AclOperation.ALTER);
        AclBinding acl = new AclBinding(
                new ResourcePattern(
                        ResourceType.ofName(request.parameter("type")),
                        request.parameter("name"),
                        request.isTrue("prefix") ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        request.parameter("principal"),
                        request.parameter("host"),
                        AclOperation.ofTitle(request.parameter("operation")),
                        AclPermissionType.ofTitle(request.parameter("permission"))));
        List<AclBinding> present = present();
        if (!present.contains(acl)) {
            throw new ActionException("There is no such ACL.");
        }
        return plan(ApiKeys.DELETE_ACLS, "Delete the ACL: " + describe(acl), present, List.of(acl), user);
    }

    private ActionPlan plan(ApiKeys api, String title, List<AclBinding> present, List<AclBinding> changed, User user) {
        BrokerIdentity known = identity.get();
        String warning = check(api, known, present, changed, user);
        AclBinding first = changed.get(0);
        AccessControlEntry entry = first.entry();
        boolean givesAccess = (api == ApiKeys.CREATE_ACLS) == (entry.permissionType() == AclPermissionType.ALLOW);
        List<String> notes =
                new ArrayList<>(api == ApiKeys.CREATE_ACLS ? effect.doubts(changed, present, known, user) : List.of());
        notes.add(
                givesAccess
                        ? "The change applies at once. Access needs an ACL that allows it, and none that denies it."
                        : "The change applies at once. Clients that depend on this access fail with their next request.");
        if (known.isSuperUser(entry.principal())) {
            notes.add(entry.principal() + " is a super user, so ACLs do not restrict it.");
        }
        if (authorizer.authorizer().mayBlock()) {
            notes.add("The checks against lockouts assume Kafka's rules. This broker's authorizer can have others.");
        }
        return new ActionPlan(
                Subject.of(api, first.pattern().resourceType(), first.pattern().name()),
                title,
                warning,
                notes,
                List.of("Principal", "Permission", "Operation", "Resource", "Host"),
                changed.stream().map(AclChanges::row).toList(),
                Address.of(Section.ACLS.path(), "search", entry.principal()),
                confirming -> apply(api, changed, warning, confirming));
    }

    /** Returns the warning for the user, or null. */
    private static String check(
            ApiKeys api, BrokerIdentity known, List<AclBinding> present, List<AclBinding> changed, User user) {
        AclLockout lockout = new AclLockout(known, present, changed, api == ApiKeys.CREATE_ACLS);
        lockout.refuseForBrokers();
        return lockout.warning(user);
    }

    /** Synchronized, because two changes that are harmless alone can together lock out the brokers. */
    private synchronized List<String> apply(ApiKeys api, List<AclBinding> changed, String warned, User user) {
        Checks.clusterPermission(user, api, AclOperation.ALTER);
        Checks.noNewWarning(warned, check(api, identity.get(), present(), changed, user));
        return api == ApiKeys.CREATE_ACLS ? create(changed) : delete(changed.get(0));
    }

    private List<String> create(List<AclBinding> acls) {
        var request = new CreateAclsRequestData()
                .setCreations(acls.stream()
                        .map(acl -> new AclCreation()
                                .setResourceType(acl.pattern().resourceType().code())
                                .setResourceName(acl.pattern().name())
                                .setResourcePatternType(
                                        acl.pattern().patternType().code())
                                .setPrincipal(acl.entry().principal())
                                .setHost(acl.entry().host())
                                .setOperation((byte) acl.entry().operation().code())
                                .setPermissionType(acl.entry().permissionType().code()))
                        .toList());
        return Checks.await(
                        "This broker", brokers.send(brokerId, request, MAX_VERSION, CreateAclsResponseData::results))
                .stream()
                .filter(result -> result.errorCode() != Errors.NONE.code())
                .map(result -> Checks.reason(result.errorCode(), result.errorMessage()))
                .distinct()
                .toList();
    }

    private List<String> delete(AclBinding acl) {
        var request = new DeleteAclsRequestData()
                .setFilters(List.of(new DeleteAclsFilter()
                        .setResourceTypeFilter(acl.pattern().resourceType().code())
                        .setResourceNameFilter(acl.pattern().name())
                        .setPatternTypeFilter(acl.pattern().patternType().code())
                        .setPrincipalFilter(acl.entry().principal())
                        .setHostFilter(acl.entry().host())
                        .setOperation((byte) acl.entry().operation().code())
                        .setPermissionType(acl.entry().permissionType().code())));
        var result = Checks.await(
                        "This broker",
                        brokers.send(brokerId, request, MAX_VERSION, DeleteAclsResponseData::filterResults))
                .get(0);
        Checks.noError(result.errorCode(), result.errorMessage());
        result.matchingAcls().forEach(deleted -> Checks.noError(deleted.errorCode(), deleted.errorMessage()));
        return List.of();
    }

    private List<AclBinding> present() {
        try {
            return authorizer
                    .acls()
                    .orElseThrow(() -> new ActionException("This broker uses no ACLs. Set authorizer.class.name."));
        } catch (ApiException e) {
            throw new ActionException("The authorizer does not list ACLs. " + e.getMessage());
        }
    }

    private static List<String> row(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        return List.of(
                entry.principal(),
                entry.permissionType().title(),
                entry.operation().title(),
                describe(acl.pattern()),
                entry.host());
    }

    /** Such as {@code Allow User:alice Read on Topic orders}. */
    static String describe(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        return entry.permissionType().title() + " " + entry.principal() + from(entry.host()) + " "
                + entry.operation().title() + " on " + describe(acl.pattern());
    }

    private static String describe(ResourcePattern pattern) {
        return pattern.resourceType() == ResourceType.CLUSTER
                ? "the cluster"
                : pattern.resourceType().title() + " " + pattern.name()
                        + (pattern.patternType() == PatternType.PREFIXED ? "*" : "");
    }

    private static String from(String host) {
        return host.equals(AccessControlEntry.ANY_HOST) ? "" : " from " + host;
    }
}
