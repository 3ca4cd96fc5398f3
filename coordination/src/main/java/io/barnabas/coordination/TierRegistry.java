package io.barnabas.coordination;

import io.barnabas.metadata.ConfigEntity;
import io.barnabas.metadata.Tiering;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Records which built-in store of tiered storage the cluster uses, and which brokers reach it. Futures complete on the store's thread. */
public interface TierRegistry {
    /** The feature that a broker with the built-in store lists in its {@link io.barnabas.metadata.BrokerStart}. */
    String FEATURE = "tier-store";

    /**
     * The cluster's store.
     *
     * @param marker the id that identifies it under any URL
     * @param locations where brokers have found it, the latest last
     * @param brokers the brokers that have found and tested it since their last start
     * @param generation a number that brokers keep raising here and in the store; 0 until they have compared both
     */
    record Entry(String marker, List<String> locations, List<Integer> brokers, long generation) {}

    /** Returns the name of any tiered topic among these entities. */
    static Optional<String> tieredTopic(Map<ConfigEntity, Map<String, String>> overrides) {
        return overrides.entrySet().stream()
                .filter(entity -> entity.getKey().type().equals(ConfigEntity.TOPICS) && Tiering.isOn(entity.getValue()))
                .map(entity -> entity.getKey().name())
                .min(String::compareTo);
    }

    CompletableFuture<Optional<Entry>> read();

    /**
     * Changes the entry atomically. After a concurrent write the change is applied again, so it must depend on its argument only.
     *
     * @return what is stored afterwards
     */
    CompletableFuture<Optional<Entry>> update(UnaryOperator<Optional<Entry>> change);

    /**
     * Checks whether a topic may become tiered. Nothing is known of the stores of Apache's brokers, or of brokers that are down.
     *
     * @return fails with INVALID_CONFIG if one of our brokers has the built-in store, and one does not reach the cluster's
     */
    CompletableFuture<Void> checkBrokers();

    /**
     * Checks whether a topic may use the settings that switch tiering off.
     *
     * @return fails with INVALID_CONFIG if one of Apache's brokers is registered
     */
    CompletableFuture<Void> checkOnlyOurs();
}
