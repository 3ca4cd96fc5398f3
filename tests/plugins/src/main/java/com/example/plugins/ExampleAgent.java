package com.example.plugins;

/** A Java agent that watches the broker's state, as Strimzi's does. */
public final class ExampleAgent {
    private ExampleAgent() {}

    public static void premain(String arguments) {
        YammerWatch.start(new Watch("agent"), "BrokerState", "SessionState");
    }
}
