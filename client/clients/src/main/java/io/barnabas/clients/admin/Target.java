package io.barnabas.clients.admin;

/** Selects the broker that a call is sent to. */
sealed interface Target {
    /** Any broker. */
    record AnyBroker() implements Target {}

    /** The controller alone. */
    record Controller() implements Target {}

    /** One broker. */
    record Broker(int id) implements Target {}

    Target ANY = new AnyBroker();
    Target CONTROLLER = new Controller();
}
