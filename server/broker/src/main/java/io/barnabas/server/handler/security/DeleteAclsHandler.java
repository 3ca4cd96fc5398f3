package io.barnabas.server.handler.security;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.DeleteAclsRequestData;
import io.barnabas.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.barnabas.common.message.DeleteAclsResponseData;
import io.barnabas.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import io.barnabas.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.coordination.AclStore.Deletion;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Handles DeleteAcls 0 to 3. It responds when this broker does not apply the ACLs any more. */
public final class DeleteAclsHandler implements RequestHandler<DeleteAclsRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DELETE_ACLS;
    }

    @Override
    public short maxVersion() {
        return 3;
    }

    @Override
    public void handle(RequestContext context, DeleteAclsRequestData request) {
        List<CompletableFuture<List<Deletion>>> outcomes = AclRequests.aclsFor(context, AclOperation.ALTER)
                .delete(context, forEach(request.filters(), DeleteAclsHandler::filter));
        Futures.allSettled(outcomes)
                .thenRun(() -> context.respond(
                        new DeleteAclsResponseData().setFilterResults(forEach(outcomes, DeleteAclsHandler::result))));
    }

    private static AclBindingFilter filter(DeleteAclsFilter filter) {
        return AclRequests.known(new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.forCode(filter.resourceTypeFilter()),
                        filter.resourceNameFilter(),
                        PatternType.forCode(filter.patternTypeFilter())),
                new AccessControlEntryFilter(
                        filter.principalFilter(),
                        filter.hostFilter(),
                        AclOperation.forCode(filter.operation()),
                        AclPermissionType.forCode(filter.permissionType()))));
    }

    private static DeleteAclsFilterResult result(CompletableFuture<List<Deletion>> outcome) {
        return outcome.handle((deletions, thrown) -> thrown == null
                        ? new DeleteAclsFilterResult()
                                .setErrorMessage(null)
                                .setMatchingAcls(forEach(deletions, DeleteAclsHandler::matchingAcl))
                        : new DeleteAclsFilterResult()
                                .setErrorCode(Errors.forException(thrown).code())
                                .setErrorMessage(Futures.cause(thrown).getMessage()))
                .join();
    }

    private static DeleteAclsMatchingAcl matchingAcl(Deletion deletion) {
        ResourcePattern pattern = deletion.acl().pattern();
        AccessControlEntry entry = deletion.acl().entry();
        DeleteAclsMatchingAcl matching = new DeleteAclsMatchingAcl()
                .setErrorMessage(null)
                .setResourceType(pattern.resourceType().code())
                .setResourceName(pattern.name())
                .setPatternType(pattern.patternType().code())
                .setPrincipal(entry.principal())
                .setHost(entry.host())
                .setOperation((byte) entry.operation().code())
                .setPermissionType(entry.permissionType().code());
        deletion.failure()
                .ifPresent(
                        failure -> matching.setErrorCode(failure.error().code()).setErrorMessage(failure.getMessage()));
        return matching;
    }

    @Override
    public ApiMessage errorResponse(DeleteAclsRequestData request, short version, Errors error, String message) {
        return new DeleteAclsResponseData()
                .setFilterResults(forEach(request.filters(), filter -> new DeleteAclsFilterResult()
                        .setErrorCode(error.code())
                        .setErrorMessage(message)));
    }
}
