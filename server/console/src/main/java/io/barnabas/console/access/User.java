package io.barnabas.console.access;

import io.barnabas.common.ShellWord;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.console.access.HttpLogins.Login;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.Authorizer.Audit;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** An HTTP client that has logged in, with the permissions that it has as a Kafka client. */
public final class User implements AuthorizableRequest {
    private static final String EVERYONE = "User:*";

    /** No topic has this name. It stands for the topics that only wildcards and the authorizer's defaults cover. */
    private static final String TOPIC_WITHOUT_ACLS = "?";

    private final Login login;
    private final InetAddress clientAddress;
    private final Origin origin;
    private final ApiKeys apiKey;
    private final String operationName;

    /** The Kafka listener whose users log in by HTTP, and the authorizer that decides about them. */
    public record Origin(String listenerName, SecurityProtocol protocol, PooledAuthorizer authorizer) {}

    public User(KafkaPrincipal principal, InetAddress clientAddress, Origin origin) {
        this(new Login(principal), clientAddress, origin);
    }

    User(Login login, InetAddress clientAddress, Origin origin) {
        this(login, clientAddress, origin, ApiKeys.DESCRIBE_CLUSTER, ApiKeys.DESCRIBE_CLUSTER.name);
    }

    private User(Login login, InetAddress clientAddress, Origin origin, ApiKeys apiKey, String operationName) {
        this.login = login;
        this.clientAddress = clientAddress;
        this.origin = origin;
        this.apiKey = apiKey;
        this.operationName = operationName;
    }

    /** Returns a copy of this user whose denials are logged under this API. */
    public User calling(ApiKeys api) {
        return new User(login, clientAddress, origin, api, api.name);
    }

    /** The same for an operation that is no Kafka API, such as {@code RegisterSchema}. */
    public User calling(String operation) {
        return new User(login, clientAddress, origin, apiKey, operation);
    }

    /** Whether the token of the request has expired since it was checked. A response that goes on reading messages must end then. */
    public boolean isExpired() {
        return login.expired().getAsBoolean();
    }

    /** Whether a page may show the resource. A denial is not logged. */
    public boolean maySee(AclOperation operation, ResourceType type, String name) {
        return origin.authorizer().call(asked -> asked.authorize(this, operation, type, name, Audit.HIDDEN));
    }

    /** Whether a page may show that a topic exists. */
    public boolean maySeeTopic(String name) {
        return maySee(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
    }

    /** Whether a page may show that a group exists. */
    public boolean maySeeGroup(String id) {
        return maySee(AclOperation.DESCRIBE, ResourceType.GROUP, id);
    }

    /** Whether a page may show what Kafka tells only with Describe on the cluster, such as sizes on the disks. */
    public boolean mayDescribeCluster() {
        return maySee(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /**
     * Whether a form in which the user enters a topic's name can be of use. It does not call
     * {@code authorizeByResourceType}, which would log a denial for every page. The rules of a plugin are unknown, so
     * its users always get the form.
     */
    public boolean mayUseSomeTopic(AclOperation operation) {
        return origin.authorizer().pool() != null
                || Stream.concat(Stream.of(TOPIC_WITHOUT_ACLS), topicsInAcls())
                        .anyMatch(topic -> maySee(operation, ResourceType.TOPIC, topic));
    }

    private Stream<String> topicsInAcls() {
        return Stream.of(principal().toString(), EVERYONE)
                .flatMap(name -> origin.authorizer().call(asked -> allowAcls(asked, name)))
                .filter(acl -> acl.pattern().resourceType() == ResourceType.TOPIC)
                .map(acl -> acl.pattern().name());
    }

    /** Whether an ALLOW ACL has this user's name, and applies to its address. Call it on the authorizer's thread. */
    boolean isNamedByAcl(Authorizer authorizer) {
        String name = principal().toString();
        Set<String> hosts = Set.of("*", clientAddress.getHostAddress());
        try {
            return !name.equals(EVERYONE)
                    && !principal().equals(KafkaPrincipal.ANONYMOUS)
                    && allowAcls(authorizer, name)
                            .anyMatch(acl -> hosts.contains(acl.entry().host()));
        } catch (ApiException e) {
            // A plugin need not list ACLs. It then admits only users with Describe on the cluster.
            return false;
        }
    }

    private static Stream<AclBinding> allowAcls(Authorizer authorizer, String principal) {
        var filter = new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter(principal, null, AclOperation.ANY, AclPermissionType.ALLOW));
        // A plugin may ignore the filter.
        return authorizer.acls().stream()
                .flatMap(acls -> acls.describe(filter).stream())
                .filter(filter::matches);
    }

    /** Whether the browser keeps a password for this user. */
    public boolean hasPassword() {
        return login.hasPassword();
    }

    /** Whether the user may alter the cluster. It can then give itself every other permission. */
    public boolean isAdministrator() {
        return maySee(AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Whether the user is authorized for the operation. */
    public boolean may(AclOperation operation, ResourceType type, String name) {
        return origin.authorizer().call(asked -> asked.authorize(this, operation, type, name, Audit.ONCE));
    }

    /** Tells the user that a permission is missing, with the command that gives it. */
    public String refusal(AclOperation operation, ResourceType type, String name) {
        String option = "--" + type.title().toLowerCase(Locale.ROOT);
        KafkaPrincipal principal = login.principal();
        return principal + " has no permission for this. Allow it with: bin/kafka-acls.sh --bootstrap-server HOST:PORT"
                + " --add --allow-principal " + ShellWord.quote(principal) + " --operation " + operation.title() + " "
                + (type == ResourceType.CLUSTER ? option : option + " " + ShellWord.quote(name));
    }

    @Override
    public ApiKeys apiKey() {
        return apiKey;
    }

    @Override
    public String operationName() {
        return operationName;
    }

    @Override
    public KafkaPrincipal principal() {
        return login.principal();
    }

    @Override
    public InetAddress clientAddress() {
        return clientAddress;
    }

    @Override
    public String listenerName() {
        return origin.listenerName();
    }

    @Override
    public SecurityProtocol securityProtocol() {
        return origin.protocol();
    }
}
