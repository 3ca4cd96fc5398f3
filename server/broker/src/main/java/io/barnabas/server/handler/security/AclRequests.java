package io.barnabas.server.handler.security;

import io.barnabas.common.acl.AclBindingFilter;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.security.AclAdmin;

/** Checks that DescribeAcls, CreateAcls and DeleteAcls have in common. */
final class AclRequests {
    private AclRequests() {}

    /**
     * The ACLs, if the client may do this with them.
     *
     * @throws ApiException CLUSTER_AUTHORIZATION_FAILED if it may not, SECURITY_DISABLED without an authorizer
     */
    static AclAdmin aclsFor(RequestContext context, AclOperation operation) {
        Permissions.requireCluster(context, operation);
        // Apache's broker has two texts for this.
        String disabled = "No Authorizer is configured" + (operation == AclOperation.DESCRIBE ? " on the broker" : ".");
        return context.authorizer().acls().orElseThrow(() -> new ApiException(Errors.SECURITY_DISABLED, disabled));
    }

    /**
     * Returns the filter after checking that all its elements are known.
     *
     * @throws ApiException INVALID_REQUEST if the filter has numbers of a later release
     */
    static AclBindingFilter known(AclBindingFilter filter) {
        if (filter.isUnknown()) {
            throw new ApiException(Errors.INVALID_REQUEST, "The filter contains unknown elements: " + filter);
        }
        return filter;
    }
}
