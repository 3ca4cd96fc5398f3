package io.barnabas.server.security;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.acl.AclClient;
import io.barnabas.acl.AclDecision;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.logging.LogText;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.server.security.Authorizer.Audit;
import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes decisions to {@code kafka-authorizer.log} in Apache Kafka's words: denials at INFO, permissions at DEBUG. After
 * the first denial of a principal and a resource, further ones are only counted until the next {@link #report}, so that a
 * client that tries again all the time does not fill the disk.
 */
public final class AuthorizerLogger {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.authorizer.logger");
    /** The maximum number of distinct denials that are counted. Each becomes one log line. Further ones are all logged. */
    private static final int MAX_COUNTED = 10_000;

    private final boolean counts;
    private final ConcurrentHashMap<Subject, Repetition> denied = new ConcurrentHashMap<>();

    /** @param counts false to log every denial */
    public AuthorizerLogger(boolean counts) {
        this.counts = counts;
    }

    private record Subject(KafkaPrincipal principal, ResourceType type, String name) {}

    /**
     * What a client wanted to do, without the request itself, which can be large.
     *
     * @param name null for at least one resource of the type
     */
    private record Access(
            ApiKeys api,
            KafkaPrincipal principal,
            InetAddress address,
            AclOperation operation,
            ResourceType type,
            String name,
            int references) {
        String line(boolean allowed) {
            String line = "Principal = " + principal + " is " + (allowed ? "Allowed" : "Denied") + " Operation = "
                    + operation.title() + " from host = " + address.getHostAddress() + " on resource = " + type.title()
                    + ":" + (name == null ? "UNKNOWN:NONE" : "LITERAL:" + name) + " for request = " + api.name
                    + " with resourceRefCount = " + references;
            return LogText.escape(line);
        }

        Access shortened() {
            return new Access(api, principal, address, operation, type, ClientText.shorten(name), references);
        }
    }

    /** Denials that were not logged. */
    private static final class Repetition {
        @GuardedBy("this")
        private Access last;

        @GuardedBy("this")
        private int count;

        synchronized void add(Access access) {
            last = access;
            count++;
        }

        /** The log line for the counted denials, or null if there was none. */
        synchronized String line() {
            if (count == 0) {
                return null;
            }
            String leftOut = count == 1 ? "" : " (" + (count - 1) + " such lines were left out before this one)";
            return last.line(false) + leftOut;
        }
    }

    void superUser(String principal) {
        LOG.debug("principal = {} is a super user, allowing operation without checking acls.", principal);
    }

    /** Logs the ACL that caused a decision. */
    void reason(
            AclClient client,
            AclOperation operation,
            ResourceType type,
            String name,
            AclDecision decision,
            boolean allowed) {
        if (!LOG.isDebugEnabled()) {
            return;
        }
        ResourcePattern resource = ResourcePattern.literal(type, name);
        if (decision.outcome() == AclDecision.Outcome.NO_ACLS) {
            LOG.debug("No acl found for resource {}, authorized = {}", resource, allowed);
        } else if (decision.acl() != null) {
            AccessControlEntry entry = decision.acl().entry();
            LOG.debug(
                    "operation = {} on resource = {} from host = {} is {} based on acl = {}",
                    entry.operation() == AclOperation.ALL ? operation : entry.operation(),
                    resource,
                    client.host().get(),
                    entry.permissionType(),
                    entry.principal() + " has " + entry.permissionType() + " permission for operations: "
                            + entry.operation() + " from hosts: " + entry.host());
        }
    }

    /**
     * Logs the decision. A denial that only hides a resource from a response is logged at TRACE.
     *
     * @param name null for at least one resource of the type
     */
    void decision(
            AuthorizableRequest request,
            AclOperation operation,
            ResourceType type,
            String name,
            Audit audit,
            boolean allowed) {
        Level level = !audit.logIfDenied() ? Level.TRACE : allowed ? Level.DEBUG : Level.INFO;
        if (!LOG.isEnabledForLevel(level)) {
            return;
        }
        Access access = new Access(
                request.apiKey(),
                request.principal(),
                request.clientAddress(),
                operation,
                type,
                name,
                audit.references());
        if (level != Level.INFO || isToBeLogged(access.shortened())) {
            LOG.atLevel(level).log(access.line(allowed));
        }
    }

    private boolean isToBeLogged(Access access) {
        if (!counts) {
            return true;
        }
        Subject subject = new Subject(access.principal(), access.type(), access.name());
        Repetition earlier = denied.get(subject);
        if (earlier == null && denied.size() < MAX_COUNTED) {
            earlier = denied.putIfAbsent(subject, new Repetition());
        }
        if (earlier != null) {
            earlier.add(access);
        }
        return earlier == null;
    }

    /** Logs the last one of the denials that were only counted, with their number. The next denial is logged again. */
    public void report() {
        for (Subject subject : denied.keySet()) {
            String line = denied.remove(subject).line();
            if (line != null) {
                LOG.info(line);
            }
        }
    }
}
