package io.barnabas.tests.integration.accident;

import static io.barnabas.tests.integration.accident.Site.VICTIM;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.FreezableDisk;
import io.barnabas.tests.integration.SmallDisk;
import io.barnabas.tests.integration.TestSecurity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A fault that hits {@link Site#VICTIM}, before an operator answers with a {@link Reaction}. */
enum Fault {
    /** The victim loses its links to both other brokers, but keeps ZooKeeper and the clients. */
    ISOLATED(Wait.REPLICA_LAG, true) {
        @Override
        void happen(Site site) {
            site.start();
            site.network.dropBetween(VICTIM, 1);
            site.network.dropBetween(VICTIM, 2);
        }
    },
    /** The victim loses its link to broker 1, which is the controller and has the other replica of its topics with two replicas. */
    BROKEN_LINK(Wait.REPLICA_LAG, true) {
        @Override
        void happen(Site site) {
            site.start();
            site.network.dropBetween(VICTIM, 1);
        }
    },
    KILLED(Wait.SESSION, false) {
        @Override
        void happen(Site site) {
            site.start();
            site.victim().kill();
        }
    },
    FROZEN(Wait.SESSION, false) {
        @Override
        void happen(Site site) {
            site.start();
            site.victim().pause();
        }
    },
    /** Another program fills the victim's volume completely. */
    FULL_DISK(Wait.REPLICA_LAG, true) {
        @Override
        void happen(Site site) throws IOException {
            SmallDisk disk = site.closing(SmallDisk.mounted(site.work.resolve("volume"), 64));
            site.victimSettings.put("log.dirs", site.work.resolve("volume/data").toString());
            site.start();
            disk.fillUp(0);
        }
    },
    HANGING_DISK(Wait.REPLICA_LAG, true) {
        @Override
        void happen(Site site) throws IOException {
            FreezableDisk disk = site.closing(FreezableDisk.mounted(site.work.resolve("volume")));
            site.victimSettings.put("log.dirs", disk.resolve("data").toString());
            site.start();
            site.freeze(disk);
        }
    },
    /** Topics with two replicas move to the victim and away from it. The throttle holds them back until the reaction has ended. */
    MOVE(Wait.NO_TIMER, false) {
        @Override
        void happen(Site site) {
            // A throttle lets one fetch pass now and then. With the default of 1 MB, the first fetch would copy
            // a whole log.
            site.settings.put("replica.fetch.max.bytes", "16384");
            site.start();
            site.beginMoves();
        }

        @Override
        void afterReaction(Site site) {
            assertTrue(site.isMoving(), "the moves must outlast the reaction");
            site.removeThrottle();
        }
    },
    /**
     * The victim is restarted with another password for the listener between brokers. So it registers and accepts clients, but can
     * neither log in to the other brokers nor accept their logins.
     */
    WRONG_PASSWORD(Wait.NO_TIMER, true) {
        @Override
        void happen(Site site) {
            String jaas = "listener.name.sasl_plaintext.plain.sasl.jaas.config";
            String right = TestSecurity.jaas("PLAIN", "broker", "user_broker=\"broker-secret\"");
            site.settings.put("security.inter.broker.protocol", "SASL_PLAINTEXT");
            site.settings.put(jaas, right);
            List.of("sasl.enabled.mechanisms", "sasl.mechanism.inter.broker.protocol")
                    .forEach(key -> site.settings.put(key, "PLAIN"));
            site.start();
            site.victimSettings.put(jaas, right.replace("secret", "wrong"));
            site.restart(VICTIM);
        }
    };

    /** The time until the operator reacts. It is just long enough for the timers of both products to have acted. */
    final Duration duration;

    /** Whether the fault is still there after a restart of the victim. */
    final boolean survivesRestart;

    Fault(Duration duration, boolean survivesRestart) {
        this.duration = duration;
        this.survivesRestart = survivesRestart;
    }

    /** Starts the site with what the fault needs, and begins the fault. */
    abstract void happen(Site site) throws IOException;

    void afterReaction(Site site) {}

    static final class Wait {
        /** {@code replica.lag.time.max.ms} is 30 s, and is checked every 15 s. No other timer of a failover takes longer. */
        static final Duration REPLICA_LAG = Duration.ofSeconds(48);

        /** {@code zookeeper.session.timeout.ms} is 18 s. */
        static final Duration SESSION = Duration.ofSeconds(21);

        static final Duration NO_TIMER = Duration.ofSeconds(5);

        private Wait() {}
    }
}
