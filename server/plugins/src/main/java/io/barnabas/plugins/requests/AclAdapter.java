package io.barnabas.plugins.requests;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.AclStore.Deletion;
import io.barnabas.coordination.acl.AclRules;
import io.barnabas.plugins.LoadedPlugin;
import io.barnabas.server.security.AclAdmin;
import io.barnabas.server.security.AuthorizableRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ACLs of a third-party authorizer. Many authorizers have none, and throw in these methods. That is an error for the client:
 * after a closed connection it would only ask again.
 */
final class AclAdapter implements AclAdmin {
    private static final Logger LOG = LoggerFactory.getLogger(AclAdapter.class);

    private final LoadedPlugin<Authorizer> plugin;
    private final long timeoutMs;

    AclAdapter(LoadedPlugin<Authorizer> plugin, long timeoutMs) {
        this.plugin = plugin;
        this.timeoutMs = timeoutMs;
    }

    @Override
    public List<AclBinding> describe(AclBindingFilter filter) {
        return call(authorizer -> {
            List<AclBinding> found = new ArrayList<>();
            authorizer.acls(toApache(filter)).forEach(acl -> found.add(fromApache(acl)));
            return found;
        });
    }

    @Override
    public List<CompletableFuture<Void>> create(AuthorizableRequest caller, List<AclBinding> bindings) {
        var valid = bindings.stream()
                .filter(acl -> AclRules.faultForAnyAuthorizer(acl) == null)
                .map(AclAdapter::toApache)
                .toList();
        Iterator<CompletableFuture<Void>> outcomes = call(authorizer -> {
            var results = authorizer.createAcls(ApacheTypes.context(caller), valid);
            return IntStream.range(0, valid.size())
                    .mapToObj(index -> bounded(results.get(index))
                            .thenAccept(result -> result.exception().ifPresent(this::refuse)))
                    .toList()
                    .iterator();
        });
        return bindings.stream()
                .map(AclRules::faultForAnyAuthorizer)
                .map(fault -> fault == null ? outcomes.next() : CompletableFuture.<Void>failedFuture(fault))
                .toList();
    }

    @Override
    public List<CompletableFuture<List<Deletion>>> delete(AuthorizableRequest caller, List<AclBindingFilter> filters) {
        return call(authorizer -> {
            var results = authorizer.deleteAcls(
                    ApacheTypes.context(caller),
                    filters.stream().map(AclAdapter::toApache).toList());
            return IntStream.range(0, filters.size())
                    .mapToObj(index -> bounded(results.get(index)).thenApply(result -> deletions(index, result)))
                    .toList();
        });
    }

    private List<Deletion> deletions(int filter, AclDeleteResult result) {
        result.exception().ifPresent(this::refuse);
        return result.aclBindingDeleteResults().stream()
                .map(each -> new Deletion(
                        filter, fromApache(each.aclBinding()), each.exception().map(this::error)))
                .toList();
    }

    private <T> T call(Function<Authorizer, T> call) {
        CompletableFuture<T> outcome = plugin.call(authorizer -> {
            try {
                return CompletableFuture.completedFuture(call.apply(authorizer));
            } catch (VirtualMachineError e) {
                throw e;
            } catch (Throwable thrown) { // Scala's NotImplementedError is an Error.
                return CompletableFuture.failedFuture(thrown);
            }
        });
        Optional.ofNullable(outcome.handle((result, thrown) -> thrown).join()).ifPresent(this::refuse);
        return outcome.join();
    }

    private <T> CompletableFuture<T> bounded(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .copy()
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    throw Futures.cause(failure) instanceof TimeoutException
                            ? new ApiException(
                                    Errors.REQUEST_TIMED_OUT,
                                    "The plugin " + plugin.className() + " did not answer within " + timeoutMs + " ms")
                            : error(failure);
                });
    }

    private void refuse(Throwable thrown) {
        throw error(thrown);
    }

    private ApiException error(Throwable thrown) {
        if (thrown instanceof UnsupportedOperationException || thrown instanceof scala.NotImplementedError) {
            return new ApiException(
                    Errors.UNKNOWN_SERVER_ERROR,
                    "The authorizer " + plugin.className() + " has no ACLs. Its rules are elsewhere.");
        }
        ApiException error = ApacheTypes.error(plugin.className(), thrown);
        if (error.error() == Errors.UNKNOWN_SERVER_ERROR) {
            LOG.error(
                    "The plugin {} cannot list or change ACLs: {}",
                    plugin.className(),
                    String.valueOf(Futures.cause(thrown)));
        }
        return error;
    }

    static org.apache.kafka.common.acl.AclOperation operation(AclOperation operation) {
        return org.apache.kafka.common.acl.AclOperation.fromCode((byte) operation.code());
    }

    static org.apache.kafka.common.resource.ResourceType type(ResourceType type) {
        return org.apache.kafka.common.resource.ResourceType.fromCode(type.code());
    }

    private static org.apache.kafka.common.resource.PatternType pattern(PatternType type) {
        return org.apache.kafka.common.resource.PatternType.fromCode(type.code());
    }

    private static org.apache.kafka.common.acl.AclPermissionType permission(AclPermissionType type) {
        return org.apache.kafka.common.acl.AclPermissionType.fromCode(type.code());
    }

    private static org.apache.kafka.common.acl.AclBinding toApache(AclBinding acl) {
        ResourcePattern resource = acl.pattern();
        AccessControlEntry entry = acl.entry();
        return new org.apache.kafka.common.acl.AclBinding(
                new org.apache.kafka.common.resource.ResourcePattern(
                        type(resource.resourceType()), resource.name(), pattern(resource.patternType())),
                new org.apache.kafka.common.acl.AccessControlEntry(
                        entry.principal(),
                        entry.host(),
                        operation(entry.operation()),
                        permission(entry.permissionType())));
    }

    private static org.apache.kafka.common.acl.AclBindingFilter toApache(AclBindingFilter filter) {
        var resource = filter.pattern();
        var entry = filter.entry();
        return new org.apache.kafka.common.acl.AclBindingFilter(
                new ResourcePatternFilter(
                        type(resource.resourceType()), resource.name(), pattern(resource.patternType())),
                new AccessControlEntryFilter(
                        entry.principal(),
                        entry.host(),
                        operation(entry.operation()),
                        permission(entry.permissionType())));
    }

    private static AclBinding fromApache(org.apache.kafka.common.acl.AclBinding acl) {
        var resource = acl.pattern();
        var entry = acl.entry();
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.forCode(resource.resourceType().code()),
                        resource.name(),
                        PatternType.forCode(resource.patternType().code())),
                new AccessControlEntry(
                        entry.principal(),
                        entry.host(),
                        AclOperation.forCode(entry.operation().code()),
                        AclPermissionType.forCode(entry.permissionType().code())));
    }
}
