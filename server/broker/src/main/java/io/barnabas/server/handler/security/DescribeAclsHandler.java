package io.barnabas.server.handler.security;

import io.barnabas.common.acl.AccessControlEntryFilter;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourcePatternFilter;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DescribeAclsRequestData;
import io.barnabas.common.message.DescribeAclsResponseData;
import io.barnabas.common.message.DescribeAclsResponseData.AclDescription;
import io.barnabas.common.message.DescribeAclsResponseData.DescribeAclsResource;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/** Handles DescribeAcls 0 to 3, from the ACLs that this broker applies. */
public final class DescribeAclsHandler implements RequestHandler<DescribeAclsRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.DESCRIBE_ACLS;
    }

    @Override
    public short maxVersion() {
        return 3;
    }

    @Override
    public void handle(RequestContext context, DescribeAclsRequestData request) {
        AclBindingFilter filter = new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.forCode(request.resourceTypeFilter()),
                        request.resourceNameFilter(),
                        PatternType.forCode(request.patternTypeFilter())),
                new AccessControlEntryFilter(
                        request.principalFilter(),
                        request.hostFilter(),
                        AclOperation.forCode(request.operation()),
                        AclPermissionType.forCode(request.permissionType())));
        Map<ResourcePattern, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (AclBinding acl :
                AclRequests.aclsFor(context, AclOperation.DESCRIBE).describe(AclRequests.known(filter))) {
            resources
                    .computeIfAbsent(acl.pattern(), DescribeAclsHandler::resource)
                    .acls()
                    .add(new AclDescription()
                            .setPrincipal(acl.entry().principal())
                            .setHost(acl.entry().host())
                            .setOperation((byte) acl.entry().operation().code())
                            .setPermissionType(acl.entry().permissionType().code()));
        }
        context.respond(new DescribeAclsResponseData().setResources(new ArrayList<>(resources.values())));
    }

    private static DescribeAclsResource resource(ResourcePattern pattern) {
        return new DescribeAclsResource()
                .setResourceType(pattern.resourceType().code())
                .setResourceName(pattern.name())
                .setPatternType(pattern.patternType().code());
    }

    @Override
    public ApiMessage errorResponse(DescribeAclsRequestData request, short version, Errors error, String message) {
        return new DescribeAclsResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
