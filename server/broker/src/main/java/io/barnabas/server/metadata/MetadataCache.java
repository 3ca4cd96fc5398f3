package io.barnabas.server.metadata;

import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.metadata.MetadataDelta;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.UpdateMetadata;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Holds the newest {@link MetadataImage}. Any thread may read; changes are applied one at a time. */
public final class MetadataCache {
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /** Is notified of every update, in order, on the updating thread. It must not block. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Receives the new image.
         *
         * @param delta the changes that have led to the image
         */
        void onMetadataChange(MetadataImage image, MetadataDelta delta);
    }

    /** The current state of the cluster. */
    public MetadataImage image() {
        return image;
    }

    /** Whether the partition exists, led or not. */
    public boolean contains(String topic, int partition) {
        return image.partition(topic, partition) != null;
    }

    /**
     * Applies an UpdateMetadata request of the controller, and returns what has changed.
     *
     * @throws IllegalArgumentException if the request is invalid. Nothing changes then
     */
    public synchronized MetadataDelta update(UpdateMetadataRequestData request) {
        MetadataDelta delta = UpdateMetadata.delta(image, request);
        image = delta.apply();
        for (Listener listener : listeners) {
            listener.onMetadataChange(image, delta);
        }
        return delta;
    }

    public void addListener(Listener listener) {
        listeners.add(listener);
    }
}
