package kafka;

import io.barnabas.server.BrokerMain;

/** The main class, with the same name as in Apache Kafka. */
public final class Kafka {
    private Kafka() {}

    /** {@code kafka.Kafka server.properties [--override property=value]*} */
    public static void main(String[] args) {
        BrokerMain.main(args);
    }
}
