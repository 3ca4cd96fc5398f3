package io.barnabas.feature.audit;

import io.barnabas.common.Time;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.OffsetCommitRequestData;
import io.barnabas.common.message.TxnOffsetCommitRequestData;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.config.KafkaConfig;
import io.barnabas.server.config.keys.BarnabasConfigs;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.security.AuthorizableRequest;
import io.barnabas.server.security.Authorizer;
import io.barnabas.server.security.KafkaPrincipal;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the events of a broker into entries of its {@link AuditLog}. Thread-safe. */
public final class BrokerAuditor implements Auditor {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerAuditor.class);

    /** The end of the client id with which transaction coordinators send markers, ours and Apache's. */
    private static final String MARKER_SENDER = "-txn-marker-sender";

    private static final int MAX_WAITING_SEARCHES = 4;
    private static final long IDLE_S = 30;

    /** Not the writer's thread, because a search must not delay the lines. */
    private final ExecutorService searches = DaemonThreads.pool("audit-search", 1, MAX_WAITING_SEARCHES, IDLE_S);

    private final AuditLog log;
    private final String interBrokerListener;

    /** The audited requests that have not ended. Their connections hold them too, and limit their memory. */
    private final Map<RequestContext, ApiMessage> pending = new ConcurrentHashMap<>();

    BrokerAuditor(AuditLog log, String interBrokerListener) {
        this.log = log;
        this.interBrokerListener = interBrokerListener;
    }

    /**
     * Opens the audit log in {@code barnabas.audit.log.dir}. Waits for the disk.
     *
     * @param writer one thread that may wait for the disk. {@link #close} stops it
     * @throws IOException if the directory cannot be used. The message is for the operator
     */
    public static BrokerAuditor open(
            KafkaConfig config, int brokerId, ScheduledExecutorService writer, Time time, Metrics metrics)
            throws IOException {
        String setting = BarnabasConfigs.AUDIT_LOG_DIR.name() + "=" + config.get(BarnabasConfigs.AUDIT_LOG_DIR);
        try {
            Path dir = Path.of(config.get(BarnabasConfigs.AUDIT_LOG_DIR))
                    .toAbsolutePath()
                    .normalize();
            if (config.logDirs().stream()
                    .anyMatch(logs -> dir.startsWith(logs.toAbsolutePath().normalize()))) {
                throw new IOException("It is inside log.dirs, which is only for partitions");
            }
            var settings = new AuditLog.Settings(dir, config.get(BarnabasConfigs.AUDIT_LOG_MAX_BYTES), brokerId);
            AuditLog log = AuditLog.open(settings, writer, time, metrics);
            LOG.info("Writing the audit log to {}", dir);
            return new BrokerAuditor(log, config.listeners().interBrokerListenerName());
        } catch (IOException | InvalidPathException e) {
            // The message of a FileSystemException is often only a path.
            String reason = e instanceof FileSystemException
                    ? e.getClass().getSimpleName() + ": " + e.getMessage()
                    : e.getMessage();
            throw new IOException(
                    "Cannot write the audit log to " + setting + " (" + reason + "). Choose a directory for this broker"
                            + " alone, which it may write to or create. Its parent must exist.",
                    e);
        }
    }

    @Override
    public Authorizer watch(Authorizer authorizer) {
        // Handlers recognize this one, and skip their checks.
        return authorizer == Authorizer.ALLOW_ALL ? authorizer : new AuditedAuthorizer(authorizer, log);
    }

    @Override
    public void onRequest(RequestContext context, ApiMessage request) {
        if (AuditedApis.describerOf(context.apiKey()) != null && !isRoutine(context, request)) {
            pending.put(context, request);
        }
    }

    /** Whether it is a commit of a group's member, or a marker of a transaction coordinator. */
    private boolean isRoutine(RequestContext context, ApiMessage request) {
        if (request instanceof OffsetCommitRequestData commit) {
            return commit.generationIdOrMemberEpoch() >= 0;
        } else if (request instanceof TxnOffsetCommitRequestData commit) {
            return commit.generationId() >= 0;
        }
        // Any client can claim the id.
        return context.apiKey() == ApiKeys.WRITE_TXN_MARKERS
                && context.clientId().endsWith(MARKER_SENDER)
                && context.listenerName().equals(interBrokerListener)
                && Permissions.isClusterAllowed(context, AclOperation.CLUSTER_ACTION);
    }

    @Override
    public void onResponse(RequestContext context, @Nullable ApiMessage response) {
        ApiKeys api = context.apiKey();
        var describer = AuditedApis.describerOf(api);
        ApiMessage request = describer == null ? null : pending.remove(context);
        if (describer == null || request == null) {
            return;
        }
        try {
            describer.describe(
                    request,
                    response == null ? ApiMessages.newResponse(api) : response,
                    new Changes(log, Actor.of(context), api, response != null));
        } catch (RuntimeException e) {
            log.loseChange();
            LOG.error("Could not add a {} request to the audit log", api.name, e);
        }
    }

    @Override
    public void onAutoCreation(@Nullable RequestContext context, String topic, Errors error) {
        Subject subject = new Subject("AutoCreateTopic", ResourceType.TOPIC.title(), topic);
        Actor actor = context == null ? Actor.BROKER : Actor.of(context);
        log.add(new Entry(Entry.CHANGE, actor, subject, Entry.resultOf(error), Map.of()));
    }

    @Override
    public void onFailedLogin(InetAddress address, String listener, String method, @Nullable String user) {
        String principal = user == null ? null : KafkaPrincipal.USER_TYPE + ":" + user;
        Actor actor = new Actor(principal, address.getHostAddress(), listener, null);
        Subject subject = new Subject("Login", "Listener", listener);
        log.add(new Entry(Entry.LOGIN, actor, subject, "AUTHENTICATION_FAILED", Map.of("method", method)));
    }

    @Override
    public void onConsoleAction(AuthorizableRequest user, Subject subject, String action, Outcome outcome) {
        log.add(new Entry(Entry.CHANGE, Actor.of(user), subject, outcome.name(), Map.of("console", action)));
    }

    @Override
    public CompletableFuture<DescribeAuditLogResponseData> describe(DescribeAuditLogRequestData request) {
        if (!request.includeLines()) {
            return CompletableFuture.completedFuture(log.describe());
        }
        AuditQuery query = new AuditQuery(request);
        try {
            return CompletableFuture.supplyAsync(() -> log.search(query, request.searchedFiles()), searches);
        } catch (RejectedExecutionException e) {
            DescribeAuditLogResponseData response = log.describe();
            response.files().get(0).setSearchProblem("Other searches are running, or the disk hangs. Try again later");
            return CompletableFuture.completedFuture(response);
        }
    }

    /** Adds the requests that have not ended, because they may have made their changes, and closes the log. Waits for the disk. */
    @Override
    public void close() {
        pending.keySet().forEach(context -> onResponse(context, null));
        searches.shutdownNow();
        log.close();
    }
}
