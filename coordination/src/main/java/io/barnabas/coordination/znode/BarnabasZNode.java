package io.barnabas.coordination.znode;

import java.util.List;

/** {@code /barnabas}: the folder of all znodes that Apache Kafka does not have, and its children without a codec. */
public final class BarnabasZNode {
    public static final String PATH = "/barnabas";

    /** The epoch of the last controller that was a Barnabas broker, in the format of {@link ControllerEpochZNode}. */
    public static final String CONTROLLER_EPOCH = PATH + "/controller_epoch";

    /** The node that a broker creates and deletes in one transaction, to read ZooKeeper's clock. */
    public static final String CLOCK = PATH + "/clock";

    /** The folders whose children only running brokers need, so that a backup leaves them out. */
    public static final List<String> TRANSIENT_FOLDERS = List.of(
            ConfigChangeZNode.OUR_PARENT,
            ProgressZNode.PARENT,
            EligibleReplicasZNode.PARENT,
            UncleanStartZNode.PARENT,
            CleanStopZNode.PARENT,
            FailureDetectionZNode.PARENT,
            StandbyZNode.PARENT);

    private BarnabasZNode() {}
}
