package io.barnabas.clients.admin;

import io.barnabas.clients.admin.AdminCall.RequestSpec;
import io.barnabas.common.acl.AccessControlEntry;
import io.barnabas.common.acl.AclBinding;
import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.AclPermissionType;
import io.barnabas.common.acl.PatternType;
import io.barnabas.common.acl.ResourcePattern;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.CreateAclsRequestData;
import io.barnabas.common.message.CreateAclsRequestData.AclCreation;
import io.barnabas.common.message.CreateAclsResponseData;
import io.barnabas.common.message.CreateAclsResponseData.AclCreationResult;
import io.barnabas.common.message.DeleteAclsRequestData;
import io.barnabas.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import io.barnabas.common.message.DeleteAclsResponseData;
import io.barnabas.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import io.barnabas.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import io.barnabas.common.message.DescribeAclsRequestData;
import io.barnabas.common.message.DescribeAclsResponseData;
import io.barnabas.common.message.DescribeAclsResponseData.AclDescription;
import io.barnabas.common.message.DescribeAclsResponseData.DescribeAclsResource;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Calls about ACLs, which every broker answers. */
final class AclCalls {
    private final Consumer<AdminCall> submit;

    AclCalls(Consumer<AdminCall> submit) {
        this.submit = submit;
    }

    CompletableFuture<List<AclBinding>> describe(AclBindingFilter filter) {
        CompletableFuture<List<AclBinding>> future = new CompletableFuture<>();
        submit.accept(new AdminCall(
                "describeAcls",
                Target.ANY,
                new RequestSpec(
                        ApiKeys.DESCRIBE_ACLS,
                        version -> new DescribeAclsRequestData()
                                .setResourceTypeFilter(
                                        filter.pattern().resourceType().code())
                                .setResourceNameFilter(filter.pattern().name())
                                .setPatternTypeFilter(patternType(filter, version))
                                .setPrincipalFilter(filter.entry().principal())
                                .setHostFilter(filter.entry().host())
                                .setOperation((byte) filter.entry().operation().code())
                                .setPermissionType(
                                        filter.entry().permissionType().code()),
                        DescribeAclsResponseData::new),
                response -> future.complete(bindings((DescribeAclsResponseData) response)),
                future::completeExceptionally));
        return future;
    }

    /** Returns the code of the filter's pattern type. Version 0 has only literal patterns, so ANY becomes LITERAL there. */
    private static byte patternType(AclBindingFilter filter, int version) {
        PatternType type = filter.pattern().patternType();
        return (version == 0 && type == PatternType.ANY ? PatternType.LITERAL : type).code();
    }

    private static List<AclBinding> bindings(DescribeAclsResponseData response) {
        throwIfError(response.errorCode(), response.errorMessage());
        List<AclBinding> bindings = new ArrayList<>();
        for (DescribeAclsResource resource : response.resources()) {
            ResourcePattern pattern = new ResourcePattern(
                    ResourceType.forCode(resource.resourceType()),
                    resource.resourceName(),
                    PatternType.forCode(resource.patternType()));
            for (AclDescription acl : resource.acls()) {
                bindings.add(new AclBinding(
                        pattern,
                        new AccessControlEntry(
                                acl.principal(),
                                acl.host(),
                                AclOperation.forCode(acl.operation()),
                                AclPermissionType.forCode(acl.permissionType()))));
            }
        }
        return bindings;
    }

    private static void throwIfError(short code, String message) {
        Errors error = Errors.forCode(code);
        if (error != Errors.NONE) {
            throw error.exception(message);
        }
    }

    Map<AclBinding, CompletableFuture<Void>> create(Collection<AclBinding> bindings) {
        Futures<AclBinding, Void> futures = new Futures<>(bindings);
        List<AclBinding> asked = List.copyOf(futures.asMap().keySet());
        CreateAclsRequestData request = new CreateAclsRequestData();
        for (AclBinding binding : asked) {
            request.creations()
                    .add(new AclCreation()
                            .setResourceType(binding.pattern().resourceType().code())
                            .setResourceName(binding.pattern().name())
                            .setResourcePatternType(
                                    binding.pattern().patternType().code())
                            .setPrincipal(binding.entry().principal())
                            .setHost(binding.entry().host())
                            .setOperation((byte) binding.entry().operation().code())
                            .setPermissionType(binding.entry().permissionType().code()));
        }
        submit.accept(new AdminCall(
                "createAcls",
                Target.ANY,
                new RequestSpec(ApiKeys.CREATE_ACLS, version -> request, CreateAclsResponseData::new),
                response -> {
                    List<AclCreationResult> results = ((CreateAclsResponseData) response).results();
                    for (int i = 0; i < asked.size() && i < results.size(); i++) {
                        AclBinding binding = asked.get(i);
                        settle(futures, binding, results.get(i));
                    }
                    futures.failRest(Errors.UNKNOWN_SERVER_ERROR.exception(
                            "The broker has not said whether it created the ACL"));
                },
                futures::failRest));
        return futures.asMap();
    }

    private static void settle(Futures<AclBinding, Void> futures, AclBinding binding, AclCreationResult result) {
        try {
            throwIfError(result.errorCode(), result.errorMessage());
            futures.complete(binding, null);
        } catch (ApiException e) {
            futures.fail(binding, e);
        }
    }

    Map<AclBindingFilter, CompletableFuture<List<AclBinding>>> delete(Collection<AclBindingFilter> filters) {
        Futures<AclBindingFilter, List<AclBinding>> futures = new Futures<>(filters);
        List<AclBindingFilter> asked = List.copyOf(futures.asMap().keySet());
        submit.accept(new AdminCall(
                "deleteAcls",
                Target.ANY,
                new RequestSpec(ApiKeys.DELETE_ACLS, version -> deletion(asked, version), DeleteAclsResponseData::new),
                response -> {
                    List<DeleteAclsFilterResult> results = ((DeleteAclsResponseData) response).filterResults();
                    for (int i = 0; i < asked.size() && i < results.size(); i++) {
                        try {
                            futures.complete(asked.get(i), deleted(results.get(i)));
                        } catch (ApiException e) {
                            futures.fail(asked.get(i), e);
                        }
                    }
                    futures.failRest(
                            Errors.UNKNOWN_SERVER_ERROR.exception("The broker has not said whether it deleted ACLs"));
                },
                futures::failRest));
        return futures.asMap();
    }

    private static DeleteAclsRequestData deletion(List<AclBindingFilter> filters, int version) {
        DeleteAclsRequestData request = new DeleteAclsRequestData();
        for (AclBindingFilter filter : filters) {
            request.filters()
                    .add(new DeleteAclsFilter()
                            .setResourceTypeFilter(
                                    filter.pattern().resourceType().code())
                            .setResourceNameFilter(filter.pattern().name())
                            .setPatternTypeFilter(patternType(filter, version))
                            .setPrincipalFilter(filter.entry().principal())
                            .setHostFilter(filter.entry().host())
                            .setOperation((byte) filter.entry().operation().code())
                            .setPermissionType(filter.entry().permissionType().code()));
        }
        return request;
    }

    private static List<AclBinding> deleted(DeleteAclsFilterResult result) {
        throwIfError(result.errorCode(), result.errorMessage());
        List<AclBinding> deleted = new ArrayList<>();
        for (DeleteAclsMatchingAcl acl : result.matchingAcls()) {
            throwIfError(acl.errorCode(), acl.errorMessage());
            deleted.add(new AclBinding(
                    new ResourcePattern(
                            ResourceType.forCode(acl.resourceType()),
                            acl.resourceName(),
                            PatternType.forCode(acl.patternType())),
                    new AccessControlEntry(
                            acl.principal(),
                            acl.host(),
                            AclOperation.forCode(acl.operation()),
                            AclPermissionType.forCode(acl.permissionType()))));
        }
        return deleted;
    }
}
