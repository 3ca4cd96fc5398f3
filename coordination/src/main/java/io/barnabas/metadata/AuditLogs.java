package io.barnabas.metadata;

import io.barnabas.common.Quantities;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The state of the brokers' audit logs, from their DescribeAuditLog responses. The console and the doctor show it. */
public final class AuditLogs {
    private final List<String> warnings = new ArrayList<>();
    private final List<String> notAuditing = new ArrayList<>();
    private int auditing;

    public void add(int brokerId, DescribeAuditLogResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            addUnknown(brokerId, Errors.forCode(response.errorCode()).name());
        } else if (response.files().isEmpty()) {
            notAuditing.add("Broker " + brokerId
                    + " does not audit the requests that it serves. Set barnabas.audit.log.dir there.");
        } else {
            auditing++;
        }
        for (DescribedAuditFile file : response.files()) {
            if (file.problem() != null) {
                warnings.add("Broker " + brokerId + " cannot write " + file.name() + ": " + file.problem() + ".");
            }
            if (file.lostLines() > 0) {
                warnings.add("Broker " + brokerId + " has lost " + Quantities.count(file.lostLines(), "line") + " of "
                        + file.name() + " since its start.");
            }
        }
    }

    /** Adds a broker that lacks the API. */
    public void addUnsupported(int brokerId) {
        notAuditing.add("Broker " + brokerId
                + " does not audit the requests that it serves. It runs Apache Kafka or an older release.");
    }

    /** Adds a broker whose request has failed. */
    public void addUnknown(int brokerId, String reason) {
        warnings.add("The audit log of broker " + brokerId + " is not known: " + reason + ".");
    }

    /** Whether any broker is known to write an audit log. */
    public boolean isOn() {
        return auditing > 0;
    }

    /** The state in a few words, without a full stop. */
    public String summary() {
        return isOn()
                ? "the audit log is on at " + Quantities.count(auditing, "broker")
                : "no broker reports an audit log";
    }

    /** The reasons why events may be missing, a sentence each. */
    public List<String> warnings() {
        return isOn() ? Stream.concat(warnings.stream(), notAuditing.stream()).toList() : List.copyOf(warnings);
    }
}
