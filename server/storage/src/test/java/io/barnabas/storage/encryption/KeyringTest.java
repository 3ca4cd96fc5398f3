package io.barnabas.storage.encryption;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.storage.encryption.MasterKey.Wrapped;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A broker reads the cluster's master key before it loads its logs, and again when it has registered. */
class KeyringTest {
    private static final Wrapped OLD = new Wrapped("test:1", "");
    private static final Wrapped NEW = new Wrapped("test:2", "");

    private final Keyring ring = new Keyring(new FakeMasterKey(), new Random(1), Time.SYSTEM);

    @Test
    void shouldFollowARotationThatItHasMissedDuringTheLoad() {
        ring.join(OLD, List.of());
        ring.resume(List.of(OLD));

        ring.join(NEW, List.of(OLD.masterKey()));

        assertEquals(NEW.masterKey(), ring.inUse());
        assertTrue(ring.isRotationDue(OLD));
    }

    @Test
    void shouldKeepTheMasterKeyOfItsLogsIfZooKeeperIsOlder() {
        ring.join(OLD, List.of());
        ring.resume(List.of(NEW));

        ring.join(OLD, List.of());

        assertEquals(NEW.masterKey(), ring.inUse());
    }
}
