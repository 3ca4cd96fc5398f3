package io.barnabas.tools.doctor;

import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.AuditLogs;

/** Reports whether the brokers write an audit log, and whether it has gaps. */
final class AuditStep implements Step {
    @Override
    public String name() {
        return "audit";
    }

    @Override
    public Finding examine(Examination examination) {
        var responses = examination.sendToAll(
                ApiKeys.DESCRIBE_AUDIT_LOG, new DescribeAuditLogRequestData(), DescribeAuditLogResponseData::new);
        if (responses.received().values().stream()
                .anyMatch(response -> response.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code())) {
            return Finding.skipped("not checked: it needs the permission Describe on the cluster");
        }
        AuditLogs logs = AuditLogs.of(responses);
        if (!logs.warnings().isEmpty()) {
            return new Finding(Finding.Verdict.WARN, logs.summary(), logs.warnings());
        }
        return logs.isOn() ? Finding.ok(logs.summary()) : Finding.skipped(logs.summary());
    }
}
