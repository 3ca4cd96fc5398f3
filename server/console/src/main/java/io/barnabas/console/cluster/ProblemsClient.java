package io.barnabas.console.cluster;

import io.barnabas.common.message.DescribeProblemsRequestData;
import io.barnabas.common.message.DescribeProblemsResponseData;
import io.barnabas.server.link.BrokerClient;
import io.barnabas.server.link.PrivateApis;
import java.util.Collection;
import java.util.SortedMap;

/** Requests the problems that only the brokers know, such as hanging disks and offline replicas. Thread-safe. */
public final class ProblemsClient {
    private final BrokerClient brokers;

    public ProblemsClient(BrokerClient brokers) {
        this.brokers = brokers;
    }

    /** The responses by broker. Apache's brokers are left out, and so are those that do not respond. Blocks for some seconds then. */
    public SortedMap<Integer, DescribeProblemsResponseData> read(Collection<Integer> brokerIds) {
        return PrivateApis.<DescribeProblemsResponseData>sendToAll(
                        brokers, brokerIds, new DescribeProblemsRequestData())
                .join()
                .received();
    }
}
