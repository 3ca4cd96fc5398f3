package io.barnabas.tests.integration.comparison;

/** Stops or kills the broker, and reads its data after the restart. */
final class BrokerArea implements Area {
    /** A restart takes as long as some hundred requests. */
    private static final int RESTARTS_PERCENT = 2;

    private final World world;
    private final LogArea log;

    BrokerArea(World world) {
        this.world = world;
        this.log = new LogArea(world);
    }

    @Override
    public Step next() {
        if (!world.choices().percent(RESTARTS_PERCENT)) {
            return world.choices().percent(50) ? log.next() : log.everything();
        }
        boolean kill = world.choices().percent(50) && !world.isCutSinceStart();
        world.restart();
        return side -> {
            if (kill) {
                side.broker().killBroker();
            } else {
                side.broker().stopBroker();
            }
            side.broker().startBroker();
            side.reconnect(world.topics().stream().map(World.Topic::name).toList());
            return new Exchange(kill ? "kill -9 and start" : "stop and start", "started", null);
        };
    }
}
