package io.barnabas.clients.producer;

import io.barnabas.clients.ClientLogger;
import java.util.List;

/** Calls all interceptors of a producer in their order. */
final class Interceptors<K, V> {
    private static final String LOGGER = "org.apache.kafka.clients.producer.internals.ProducerInterceptors";

    private final List<ProducerInterceptor<K, V>> interceptors;
    private final ClientLogger log;

    Interceptors(List<ProducerInterceptor<K, V>> interceptors, ClientLogger log) {
        this.interceptors = List.copyOf(interceptors);
        this.log = log;
    }

    /** Returns the record after all interceptors have changed it. */
    ProducerRecord<K, V> onSend(ProducerRecord<K, V> record) {
        ProducerRecord<K, V> current = record;
        for (ProducerInterceptor<K, V> interceptor : interceptors) {
            try {
                current = interceptor.onSend(current);
            } catch (RuntimeException e) {
                log.error(LOGGER, "Error executing interceptor onSend callback for topic: " + record.topic(), e);
            }
        }
        return current;
    }

    /** Returns a callback that calls the interceptors first. */
    Callback before(Callback callback) {
        if (interceptors.isEmpty()) {
            return callback;
        }
        return (metadata, failure) -> {
            for (ProducerInterceptor<K, V> interceptor : interceptors) {
                try {
                    interceptor.onAcknowledgement(metadata, failure);
                } catch (RuntimeException e) {
                    log.error(LOGGER, "Error executing interceptor onAcknowledgement callback", e);
                }
            }
            if (callback != null) {
                callback.onCompletion(metadata, failure);
            }
        };
    }

    void close() {
        for (ProducerInterceptor<K, V> interceptor : interceptors) {
            try {
                interceptor.close();
            } catch (RuntimeException e) {
                log.error(LOGGER, "Failed to close producer interceptor", e);
            }
        }
    }
}
