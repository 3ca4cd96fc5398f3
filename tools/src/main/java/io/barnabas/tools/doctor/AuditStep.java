package io.barnabas.tools.doctor;

import io.barnabas.clients.DirectConnection;
import io.barnabas.common.message.DescribeAuditLogRequestData;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.SchemaException;
import io.barnabas.metadata.AuditLogs;
import java.io.IOException;

/** Reports whether the brokers write an audit log, and whether it has gaps. */
final class AuditStep implements Step {
    @Override
    public String name() {
        return "audit";
    }

    @Override
    public Finding examine(Examination examination) {
        AuditLogs logs = new AuditLogs();
        int failures = 0;
        for (MetadataResponseBroker broker : examination.metadata().brokers()) {
            try (DirectConnection connection = examination.connect(broker)) {
                DescribeAuditLogResponseData response = connection.sendRequest(
                        ApiKeys.DESCRIBE_AUDIT_LOG,
                        new DescribeAuditLogRequestData(),
                        new DescribeAuditLogResponseData());
                if (response.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code()) {
                    return Finding.skipped("not looked at: it needs the permission Describe on the cluster");
                }
                logs.add(broker.nodeId(), response);
            } catch (IOException | SchemaException | ApiException e) {
                if (e instanceof ApiException refusal && refusal.error() == Errors.UNSUPPORTED_VERSION) {
                    logs.addUnsupported(broker.nodeId());
                } else {
                    logs.addUnknown(broker.nodeId(), e.getMessage());
                    failures++;
                }
            }
            if (failures == AdvertisedStep.ENOUGH_FAILURES) {
                break;
            }
        }
        if (!logs.warnings().isEmpty()) {
            return new Finding(Finding.Verdict.WARN, logs.summary(), logs.warnings());
        }
        return logs.isOn() ? Finding.ok(logs.summary()) : Finding.skipped(logs.summary());
    }
}
