package io.barnabas.coordination.znode;

import io.barnabas.common.TopicPartition;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code /isr_change_notification/isr_change_NNNNNNNNNN}, sequential: leaders that predate AlterPartition (KIP-497) have changed the ISRs
 * of these partitions themselves.
 */
public final class IsrChangeNotificationZNode {
    public static final String PARENT = PersistentZNodes.ISR_CHANGE_NOTIFICATION;

    private static final String NAME_PREFIX = "isr_change_";

    private IsrChangeNotificationZNode() {}

    public static String path(String name) {
        return PARENT + "/" + name;
    }

    public static boolean isNotification(String name) {
        return name.startsWith(NAME_PREFIX);
    }

    public static Set<TopicPartition> decode(String name, byte @Nullable [] data) {
        return PartitionList.decode(path(name), data);
    }
}
