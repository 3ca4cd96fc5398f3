package io.barnabas.metadata;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** An immutable list of broker ids in an {@code int[]}. Boxed ids above 127 would double the size of an image. */
final class BrokerIds extends AbstractList<Integer> implements RandomAccess {
    private static final BrokerIds NONE = new BrokerIds(new int[0]);

    private final int[] ids;

    private BrokerIds(int[] ids) {
        this.ids = ids;
    }

    static List<Integer> copyOf(List<Integer> brokers) {
        if (brokers instanceof BrokerIds) {
            return brokers;
        }
        if (brokers.isEmpty()) {
            return NONE;
        }
        int[] ids = new int[brokers.size()];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = brokers.get(i);
        }
        return new BrokerIds(ids);
    }

    @Override
    public Integer get(int index) {
        return ids[index];
    }

    @Override
    public int size() {
        return ids.length;
    }
}
