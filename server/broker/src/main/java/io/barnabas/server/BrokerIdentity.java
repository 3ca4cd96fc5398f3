package io.barnabas.server;

import io.barnabas.storage.log.LogDir;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint;
import io.barnabas.storage.log.checkpoint.BrokerMetadataCheckpoint.KRaftException;
import io.barnabas.storage.log.checkpoint.MetaProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Determines the broker id and the cluster id from the configuration, ZooKeeper and the log directories. They must
 * agree, so that data of another cluster or broker is never served by mistake.
 */
public final class BrokerIdentity {
    private static final int GENERATED = -1;
    private static final String CURE =
            "Check the servers and the chroot in zookeeper.connect, and that the volumes with"
                    + " ZooKeeper's dataDir and dataLogDir are mounted. If ZooKeeper's data is lost, see docs/operate/backup-zookeeper.md."
                    + " To begin again without the data, set log.dirs to an empty directory.";

    private final Map<Path, Optional<MetaProperties>> remembered = new HashMap<>();
    private final Map<Path, IOException> unreadable = new HashMap<>();

    /**
     * Reads {@code meta.properties} of each directory that exists.
     *
     * @throws StartupException if one belongs to a KRaft cluster, or none can be read
     */
    public static BrokerIdentity remembered(List<Path> logDirs) {
        BrokerIdentity identity = new BrokerIdentity();
        for (Path dir : logDirs) {
            try {
                identity.remembered.put(dir.toAbsolutePath(), new BrokerMetadataCheckpoint(dir).read());
            } catch (IOException e) {
                identity.unreadable.put(dir.toAbsolutePath(), e);
                if (e instanceof KRaftException || identity.unreadable.size() == logDirs.size()) {
                    throw new StartupException("Cannot use the log directory " + dir + ": " + e.getMessage(), e);
                }
            }
        }
        return identity;
    }

    /**
     * Checks that the log directories belong to this cluster.
     *
     * @throws StartupException when a directory belongs to another cluster
     */
    public void throwIfOtherCluster(String clusterId) {
        remembered.forEach(
                (dir, meta) -> meta.flatMap(MetaProperties::clusterId).ifPresent(found -> {
                    if (!found.equals(clusterId)) {
                        throw new StartupException(
                                "Invalid cluster.id in: " + dir.resolve(BrokerMetadataCheckpoint.NAME)
                                        + ". Expected " + clusterId + ", but read " + found
                                        + ". The directory holds another cluster's "
                                        + "data. " + CURE);
                    }
                }));
    }

    /**
     * Keeps a broker with data from founding a new cluster in a ZooKeeper without a cluster id.
     *
     * @throws StartupException when a directory belongs to a cluster
     */
    void throwIfInAnyCluster() {
        remembered.forEach(
                (dir, meta) -> meta.flatMap(MetaProperties::clusterId).ifPresent(found -> {
                    throw new StartupException("Invalid cluster.id in: " + dir.resolve(BrokerMetadataCheckpoint.NAME)
                            + ". The directory holds data of the cluster " + found
                            + ", but ZooKeeper has no cluster id. " + CURE);
                }));
    }

    /**
     * The broker's id: configured, else remembered, else generated.
     *
     * @param configured broker.id, -1 to have one generated
     * @param generate draws a new id from ZooKeeper; called only when nothing else names one
     * @throws StartupException when a directory remembers another id
     */
    public int brokerId(int configured, IntSupplier generate) {
        int id = configured;
        for (Map.Entry<Path, Optional<MetaProperties>> entry : remembered.entrySet()) {
            int found = entry.getValue()
                    .map(meta -> meta.brokerId().orElse(GENERATED))
                    .orElse(GENERATED);
            if (found != GENERATED && id != GENERATED && found != id) {
                throw new StartupException("Stored broker.id " + found + " doesn't match broker.id " + id + " in "
                        + entry.getKey().resolve(BrokerMetadataCheckpoint.NAME) + ". If you moved your data, set "
                        + "broker.id=" + found + "; for a new broker set log.dirs to an empty directory.");
            }
            id = found == GENERATED ? id : found;
        }
        return id == GENERATED ? generate.getAsInt() : id;
    }

    /**
     * Writes {@code meta.properties} where there is none yet. A directory in which the file cannot be read or written goes
     * offline. Call when the directories are locked, and before logs are loaded.
     *
     * @throws StartupException if no directory is left
     */
    void remember(int brokerId, String clusterId, Collection<LogDir> dirs) {
        for (LogDir dir : dirs) {
            IOException failure = unreadable.get(dir.path());
            if (failure == null
                    && !dir.isOffline()
                    && remembered.get(dir.path()).isEmpty()) {
                try {
                    new BrokerMetadataCheckpoint(dir.path()).write(MetaProperties.of(brokerId, clusterId));
                } catch (IOException e) {
                    failure = e;
                }
            }
            if (failure != null) {
                String what = "Cannot use " + dir.path().resolve(BrokerMetadataCheckpoint.NAME);
                dir.takeOffline(what, failure);
                if (dirs.stream().allMatch(LogDir::isOffline)) {
                    throw new StartupException(what + ": " + failure, failure);
                }
            }
        }
    }
}
