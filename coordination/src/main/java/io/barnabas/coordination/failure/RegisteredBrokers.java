package io.barnabas.coordination.failure;

import io.barnabas.common.concurrent.Loop;
import io.barnabas.coordination.store.ClusterView;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.metadata.BrokerRegistration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the registrations of all brokers. It reads only changes, because every broker does this and full reads would grow with
 * the square of the cluster's size.
 */
final class RegisteredBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(FailureDetector.class);
    private static final long RETRY_MS = 500;

    private final MetadataStore store;
    private final Loop loop;
    private final Runnable onChange;
    private final Map<Integer, BrokerRegistration> live = new TreeMap<>();
    private final Set<Integer> reading = new TreeSet<>();

    /**
     * Creates a tracker that has read nothing yet.
     *
     * @param onChange called on the loop when a broker registers, leaves, or registers again
     */
    RegisteredBrokers(MetadataStore store, Loop loop, Runnable onChange) {
        this.store = store;
        this.loop = loop;
        this.onChange = onChange;
    }

    void begin() {
        assert loop.inLoop();
        readIds();
    }

    /** Forgets everything. Reads in progress belong to the previous registration. */
    void end() {
        assert loop.inLoop();
        live.clear();
        reading.clear();
    }

    Collection<BrokerRegistration> live() {
        return Collections.unmodifiableCollection(live.values());
    }

    private void readIds() {
        Runnable again = loop.callback(this::readIds);
        store.children(BrokerIdZNode.PARENT, path -> again.run()).whenComplete(loop.callback((names, thrown) -> {
            if (thrown == null) {
                onIds(names);
            } else {
                LOG.debug("The registered brokers cannot be read", thrown);
                loop.schedule(this::readIds, RETRY_MS);
            }
        }));
    }

    private void onIds(List<String> names) {
        assert loop.inLoop();
        Set<Integer> ids = ClusterView.brokerIds(names);
        boolean gone = live.keySet().retainAll(ids);
        for (int id : ids) {
            if (!live.containsKey(id) && reading.add(id)) {
                read(id);
            }
        }
        if (gone) {
            onChange.run();
        }
    }

    private void read(int id) {
        Runnable again = loop.callback(() -> read(id));
        ClusterView.broker(store, id, path -> again.run()).whenComplete(loop.callback((broker, thrown) -> {
            if (thrown != null) {
                LOG.debug("The registration of broker {} cannot be read", id, thrown);
                loop.schedule(() -> read(id), RETRY_MS);
                return;
            }
            reading.remove(id);
            if (broker.isPresent()) {
                live.put(id, broker.get());
            } else {
                live.remove(id);
            }
            onChange.run();
        }));
    }
}
