package io.barnabas.tools.zookeeperbackup;

import io.barnabas.common.TopicPartition;
import io.barnabas.coordination.znode.TopicZNode;
import io.barnabas.coordination.zookeeper.Znode;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Problem;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The znodes that a restore or a rebuild writes, and the findings that the operator reads before. */
final class RestorePlan {

    /** A kind of finding, in the order of the output. */
    enum Finding {
        NEW_TOPIC("Topics whose settings are not known"),
        REPLACED_TOPIC("Topics that were deleted and created again, so the backup's settings do not apply"),
        DELETED_TOPIC("Topics of the backup that no disk holds. They count as deleted, and are left out"),
        ADDED_PARTITIONS("Topics with more partitions than in the backup"),
        MOVED("Partitions with other replicas than in the backup"),
        BEHIND("Replicas that are behind. They copy the most complete log, and set aside what differs from it"),
        DIVERGED("Records that the most complete log lacks. THEY LEAVE THE TOPIC"),
        WAITING("Partitions that no disk holds. They stay offline until a lost broker returns, even an empty one"),
        EMPTY("Partitions that no disk holds. THEY START EMPTY, at offset 0"),
        ENCRYPTED("Topics that get barnabas.encryption=true, because their logs are encrypted"),
        TIERED("Topics that get remote.storage.enable=true, because the disks show that they have remote segments"),
        UNTIERED("Topics whose remote segments are all deleted. Their tiering may have been switched off, so check it"),
        NOT_REPEATED("Work that was pending in the backup, and is not repeated"),
        EXPIRING("Records that --confirm would delete with these settings, from each replica"),
        IN_DOUBT("Topics whose settings may be wrong. --confirm --all leaves them out"),
        WARNING("Warnings");

        final String heading;

        Finding(String heading) {
            this.heading = heading;
        }
    }

    private final SortedMap<String, Znode> znodes;
    private final Map<Finding, List<Problem>> findings = new EnumMap<>(Finding.class);

    /** Creates a plan that writes the znodes of the backup unchanged. */
    RestorePlan(Backup backup) {
        this.znodes = new TreeMap<>(backup.znodes());
    }

    /** The znodes by path, so parents come before their children. */
    SortedMap<String, Znode> znodes() {
        return znodes;
    }

    /** The data of a znode; empty if it is missing or has none. */
    Optional<byte[]> data(String path) {
        return Optional.ofNullable(znodes.get(path)).map(Znode::data);
    }

    List<String> findings(Finding kind) {
        return Problem.messages(problems(kind));
    }

    List<Problem> problems(Finding kind) {
        return findings.getOrDefault(kind, List.of());
    }

    void note(Finding kind, String text) {
        note(kind, Problem.of(text));
    }

    void note(Finding kind, String topic, String text) {
        note(kind, Problem.of(topic, text));
    }

    void note(Finding kind, TopicPartition partition, String text) {
        note(kind, Problem.of(partition, text));
    }

    private void note(Finding kind, Problem finding) {
        findings.computeIfAbsent(kind, first -> new ArrayList<>()).add(finding);
    }

    /** Sets the data of a znode, which keeps its ACL. Adds the znode and its parents if they are missing. */
    void put(String path, byte[] data) {
        Znode saved = znodes.get(path);
        put(saved == null ? Znode.of(path, data) : new Znode(path, data, saved.acl(), 0));
    }

    /** Adds or replaces a znode, and adds its missing parents. */
    void put(Znode znode) {
        znodes.put(znode.path(), znode);
        String parent = Znode.parentOf(znode.path());
        if (!parent.isEmpty() && !znodes.containsKey(parent)) {
            put(Znode.of(parent, null));
        }
    }

    /** Removes a znode with its descendants. */
    void remove(String path) {
        znodes.remove(path);
        removeBelow(path);
    }

    void removeBelow(String path) {
        Backup.below(znodes, path).clear();
    }

    /** Adds the plan's JSON form. It has no data of znodes, which include secrets. */
    void addTo(JsonObject json, Evidence evidence) {
        json.with("clusterId", evidence.clusterId())
                .with(
                        "backupMs",
                        evidence.backup().exists() ? evidence.backup().header().takenMs() : null)
                .with("brokerIds", evidence.inventories().keySet())
                .with("lostBrokerIds", evidence.lost())
                .with("znodeCount", znodes.size())
                .with(
                        "partitions",
                        znodes.keySet().stream()
                                .flatMap(path -> TopicZNode.ofPath(path).stream())
                                .flatMap(this::partitions)
                                .toList())
                .with(
                        "findings",
                        findings.keySet().stream()
                                .flatMap(kind -> problems(kind).stream()
                                        .map(each -> each.json().with("kind", kind)))
                                .toList())
                .with("executed", false);
    }

    private Stream<JsonObject> partitions(String topic) {
        var assignments = TopicZNode.decode(topic, data(TopicZNode.path(topic)).orElseThrow())
                .partitions();
        return assignments.keySet().stream().sorted().map(index -> JsonObject.ofPartition(
                        new TopicPartition(topic, index))
                .with("replicas", assignments.get(index).replicas()));
    }
}
