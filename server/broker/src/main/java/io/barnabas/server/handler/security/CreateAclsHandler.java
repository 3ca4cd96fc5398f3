package io.barnabas.server.handler.security;

import static io.barnabas.server.handler.ErrorResponses.forEach;

import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.message.CreateAclsRequestData;
import io.barnabas.common.message.CreateAclsRequestData.AclCreation;
import io.barnabas.common.message.CreateAclsResponseData;
import io.barnabas.common.message.CreateAclsResponseData.AclCreationResult;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Handles CreateAcls 0 to 3. It responds when this broker applies the new ACLs. */
public final class CreateAclsHandler implements RequestHandler<CreateAclsRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.CREATE_ACLS;
    }

    @Override
    public short maxVersion() {
        return 3;
    }

    @Override
    public void handle(RequestContext context, CreateAclsRequestData request) {
        List<CompletableFuture<Void>> outcomes = AclRequests.aclsFor(context, AclOperation.ALTER)
                .create(
                        context,
                        request.creations().stream()
                                .map(CreateAclsHandler::binding)
                                .toList());
        Futures.allSettled(outcomes)
                .thenRun(() -> context.respond(
                        new CreateAclsResponseData().setResults(forEach(outcomes, CreateAclsHandler::result))));
    }

    private static AclBinding binding(AclCreation creation) {
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.forCode(creation.resourceType()),
                        creation.resourceName(),
                        PatternType.forCode(creation.resourcePatternType())),
                new AccessControlEntry(
                        creation.principal(),
                        creation.host(),
                        AclOperation.forCode(creation.operation()),
                        AclPermissionType.forCode(creation.permissionType())));
    }

    private static AclCreationResult result(CompletableFuture<Void> outcome) {
        AclCreationResult result = new AclCreationResult();
        outcome.exceptionally(thrown -> {
            result.setErrorCode(Errors.forException(thrown).code())
                    .setErrorMessage(Futures.cause(thrown).getMessage());
            return null;
        });
        return result;
    }

    @Override
    public ApiMessage errorResponse(CreateAclsRequestData request, short version, Errors error, String message) {
        return new CreateAclsResponseData().setResults(forEach(request.creations(), creation -> new AclCreationResult()
                .setErrorCode(error.code())
                .setErrorMessage(message)));
    }
}
