package io.barnabas.feature.audit;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.feature.Feature;
import io.barnabas.server.handler.ApiServices;
import io.barnabas.server.handler.Auditor;
import io.barnabas.server.handler.Permissions;
import io.barnabas.server.handler.PrivateHandler;
import io.barnabas.server.handler.RequestHandler;
import java.util.List;

/** Serves DescribeAuditLog. The log itself is no {@link Feature}, because it must stay open until every request has ended. */
public final class AuditFeature implements Feature {
    private final Auditor auditor;

    public AuditFeature(Auditor auditor) {
        this.auditor = auditor;
    }

    @Override
    public List<RequestHandler<?>> handlers(ApiServices services) {
        return List.of(new PrivateHandler<DescribeAuditLogRequestData>(
                ApiKeys.DESCRIBE_AUDIT_LOG,
                (context, request) -> {
                    // The lines name all users and resources, so they are for those who may grant any permission.
                    Permissions.requireCluster(
                            context, request.includeLines() ? AclOperation.ALTER : AclOperation.DESCRIBE);
                    return auditor.describe(request);
                },
                (error, message) -> new DescribeAuditLogResponseData().setErrorCode(error.code())));
    }
}
