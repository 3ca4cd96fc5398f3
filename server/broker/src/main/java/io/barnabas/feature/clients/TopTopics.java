package io.barnabas.feature.clients;

import io.barnabas.common.message.DescribeClientsResponseData.ClientTopic;
import io.barnabas.metadata.MetadataImage;
import io.barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The topics with the most traffic of one client, by the Space-Saving algorithm: a further topic takes over the lightest slot with its
 * weight. So a topic with more than 1/{@value #SLOTS} of the bytes keeps its slot. Its rate counts only the bytes since it got the slot.
 */
final class TopTopics {
    static final int SLOTS = 8;

    private final List<Slot> slots = new ArrayList<>(0);

    private static final class Slot {
        final RecentSum bytes = new RecentSum();
        String topic;
        long weight;

        Slot(String topic) {
            this.topic = topic;
        }
    }

    /** Counts bytes of records. It ignores a topic that does not exist, because its name can be anything. */
    void add(String topic, long bytes, MetadataImage image) {
        Slot slot = find(topic);
        if (slot == null) {
            TopicImage known = image.topic(topic);
            if (known == null) {
                return;
            }
            // All clients share the image's copy of the name.
            slot = admit(known.name());
        }
        slot.bytes.add(bytes);
        slot.weight += bytes;
    }

    /** Adds topics that are in the same window. */
    void add(TopTopics other) {
        for (Slot added : other.slots) {
            Slot slot = find(added.topic);
            if (slot == null) {
                slot = admit(added.topic);
            }
            slot.bytes.add(added.bytes);
            slot.weight += added.weight;
        }
    }

    private @Nullable Slot find(String topic) {
        for (int i = 0; i < slots.size(); i++) {
            if (slots.get(i).topic.equals(topic)) {
                return slots.get(i);
            }
        }
        return null;
    }

    private Slot admit(String topic) {
        if (slots.size() < SLOTS) {
            Slot slot = new Slot(topic);
            slots.add(slot);
            return slot;
        }
        Slot lightest = slots.get(0);
        for (int i = 1; i < SLOTS; i++) {
            if (slots.get(i).weight < lightest.weight) {
                lightest = slots.get(i);
            }
        }
        lightest.topic = topic;
        lightest.bytes.clear();
        return lightest;
    }

    /** Moves on by 1 to 63 windows. Each halves the weights. */
    void advance(int windows) {
        for (int i = 0; i < slots.size(); i++) {
            slots.get(i).bytes.advance(windows);
            slots.get(i).weight >>= windows;
        }
    }

    List<ClientTopic> describe(long nowMs) {
        List<ClientTopic> topics = new ArrayList<>(slots.size());
        for (Slot slot : slots) {
            double rate = slot.bytes.perSecond(nowMs);
            if (rate > 0) {
                topics.add(new ClientTopic().setName(slot.topic).setByteRate(rate));
            }
        }
        return topics;
    }
}
