package io.barnabas.console.access;

import io.barnabas.common.ShellWord;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.console.access.HttpLogins.Login;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer.Audit;
import io.barnabas.server.security.KafkaPrincipal;
import java.net.InetAddress;
import java.util.Locale;

/** An HTTP client that has logged in, with the permissions that it has as a Kafka client. */
public final class User implements AuthorizableRequest {
    private final Login login;
    private final InetAddress clientAddress;
    private final Origin origin;
    private final ApiKeys apiKey;

    /** The Kafka listener whose users log in by HTTP, and the authorizer that decides about them. */
    public record Origin(String listenerName, SecurityProtocol protocol, PooledAuthorizer authorizer) {}

    public User(KafkaPrincipal principal, InetAddress clientAddress, Origin origin) {
        this(new Login(principal), clientAddress, origin);
    }

    User(Login login, InetAddress clientAddress, Origin origin) {
        this(login, clientAddress, origin, ApiKeys.DESCRIBE_CLUSTER);
    }

    private User(Login login, InetAddress clientAddress, Origin origin, ApiKeys apiKey) {
        this.login = login;
        this.clientAddress = clientAddress;
        this.origin = origin;
        this.apiKey = apiKey;
    }

    /** Returns a copy of this user whose denials are logged under this API. */
    public User calling(ApiKeys api) {
        return new User(login, clientAddress, origin, api);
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
