package io.barnabas.clients.admin;

/**
 * A resource that has settings.
 *
 * @param type the type of the resource
 * @param name the topic's name, the group's or broker's id; empty for the default of all brokers
 */
public record ConfigResource(Type type, String name) {

    /** Types of resources that have settings. */
    public enum Type {
        TOPIC(2),
        BROKER(4),
        BROKER_LOGGER(8),
        CLIENT_METRICS(16),
        /** Needs Barnabas or Apache Kafka 4. */
        GROUP(32);

        private final byte id;

        Type(int id) {
            this.id = (byte) id;
        }

        /** The number on the wire. */
        public byte id() {
            return id;
        }
    }
}
