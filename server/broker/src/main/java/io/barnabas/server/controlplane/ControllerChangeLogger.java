package io.barnabas.server.controlplane;

import io.barnabas.common.Node;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.MetadataImage;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs Apache Kafka's line when this broker learns of a controller, and when the controller or its address changes. */
public final class ControllerChangeLogger {
    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.NodeToControllerRequestThread");

    private final int brokerId;
    private final String listenerName;
    private final AtomicReference<String> logged = new AtomicReference<>();

    /**
     * @param brokerId this broker
     * @param listenerName the listener on which brokers reach the controller
     */
    public ControllerChangeLogger(int brokerId, String listenerName) {
        this.brokerId = brokerId;
        this.listenerName = listenerName;
    }

    /** Logs the controller of the image, unless it is the one that was logged last. */
    public void onMetadataChange(MetadataImage image) {
        BrokerRegistration controller = image.brokers().get(image.controllerId());
        Node node = controller == null ? null : controller.node(listenerName);
        if (node == null) {
            return;
        }
        String text = node.toString();
        if (!text.equals(logged.getAndSet(text))) {
            LOG.info(
                    "[zk-broker-{}-to-controller-alter-partition-channel-manager]: Recorded new ZK controller, from now on will use node {}",
                    brokerId,
                    text);
        }
    }
}
