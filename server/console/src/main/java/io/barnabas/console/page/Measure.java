package io.barnabas.console.page;

/** A quantity that the history records. */
public enum Measure {
    TRAFFIC("Traffic of the cluster", "B/s", ""),
    MESSAGES("New messages per second", "", ""),
    PRODUCED("Produced, by broker", "B/s", ""),
    CONSUMED("Consumed, by broker", "B/s", ""),
    LAG("Lag of all consumer groups, in messages", "", ""),
    PARTITIONS("Partitions with problems", "", ""),
    RESPONSE_TIME("Response time to a small request", "ms", ""),
    PRODUCE_TIME("Time of produce requests on this broker", "ms", ""),
    TOPIC_MESSAGES("messages/s", "", "/topic?name="),
    GROUP_LAG("messages behind", "", "/group?name=");

    private final String title;
    private final String unit;
    private final String address;

    Measure(String title, String unit, String address) {
        this.title = title;
        this.unit = unit;
        this.address = address;
    }

    String title() {
        return title;
    }

    /** Of its values, such as {@code ms}. */
    String unit() {
        return unit;
    }

    /** The page of a topic or group, without its name at the end. */
    String address() {
        return address;
    }

    /** Whether each topic or group has a graph of its own. */
    public boolean isPerName() {
        return !address.isEmpty();
    }
}
