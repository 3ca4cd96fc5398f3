package io.barnabas.diagnosis;

import io.barnabas.common.Quantities;
import io.barnabas.common.message.DescribeAuditLogResponseData;
import io.barnabas.common.message.DescribeAuditLogResponseData.DescribedAuditFile;
import io.barnabas.common.protocol.BrokerResponses;
import io.barnabas.common.protocol.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The state of the brokers' audit logs, from their DescribeAuditLog responses. The console and the doctor show it. */
public final class AuditLogs {
    private final SortedMap<Integer, List<String>> warnings = new TreeMap<>();
    private final SortedMap<Integer, String> notAuditing = new TreeMap<>();
    private int auditing;

    /** Evaluates the responses of all brokers. */
    public static AuditLogs of(BrokerResponses<DescribeAuditLogResponseData> responses) {
        AuditLogs logs = new AuditLogs();
        responses.received().forEach(logs::add);
        responses.unsupported().forEach(logs::addUnsupported);
        responses.failed().forEach((id, failure) -> logs.addUnknown(id, String.valueOf(failure.getMessage())));
        return logs;
    }

    public void add(int brokerId, DescribeAuditLogResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            addUnknown(brokerId, Errors.forCode(response.errorCode()).name());
        } else if (response.files().isEmpty()) {
            notAuditing.put(
                    brokerId,
                    "Broker " + brokerId
                            + " does not audit the requests that it serves. Set barnabas.audit.log.dir there.");
        } else {
            auditing++;
        }
        for (DescribedAuditFile file : response.files()) {
            if (file.problem() != null) {
                warn(brokerId, "Broker " + brokerId + " cannot write " + file.name() + ": " + file.problem() + ".");
            }
            if (file.searchProblem() != null) {
                warn(brokerId, "Broker " + brokerId + " has not searched all lines. " + file.searchProblem() + ".");
            }
            if (file.lostLines() > 0) {
                warn(
                        brokerId,
                        "Broker " + brokerId + " has lost " + Quantities.count(file.lostLines(), "line") + " of "
                                + file.name() + " since its start.");
            }
        }
    }

    /** Adds a broker that lacks the API. */
    public void addUnsupported(int brokerId) {
        notAuditing.put(
                brokerId, "Broker " + brokerId + " does not audit the requests that it serves. It runs Apache Kafka.");
    }

    /** Adds a broker whose request has failed. */
    public void addUnknown(int brokerId, String reason) {
        warn(brokerId, "The audit log of broker " + brokerId + " is not known: " + reason + ".");
    }

    private void warn(int brokerId, String sentence) {
        warnings.computeIfAbsent(brokerId, id -> new ArrayList<>()).add(sentence);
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

    /** The reasons why events may be missing, a sentence each, in the order of the brokers. */
    public List<String> warnings() {
        return Stream.concat(
                        warnings.values().stream().flatMap(List::stream),
                        isOn() ? notAuditing.values().stream() : Stream.empty())
                .toList();
    }
}
