package io.barnabas.coordination.failure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.coordination.BrokerProbe;
import io.barnabas.coordination.BrokerProbe.Finding;
import io.barnabas.coordination.CoordinationEnvironment;
import io.barnabas.coordination.FailureDetectionConfig;
import io.barnabas.coordination.Timeline;
import io.barnabas.coordination.memory.InMemoryMetadataServer;
import io.barnabas.coordination.memory.InMemoryMetadataStore;
import io.barnabas.coordination.memory.NoRegistrationMemory;
import io.barnabas.coordination.store.MetadataStore;
import io.barnabas.coordination.store.MetadataStore.Node;
import io.barnabas.coordination.store.MetadataStore.Write;
import io.barnabas.coordination.znode.BrokerIdZNode;
import io.barnabas.coordination.znode.ControllerZNode;
import io.barnabas.coordination.znode.FailureDetectionZNode;
import io.barnabas.metadata.BrokerRegistration;
import io.barnabas.metadata.EndPoint;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Brokers that only run their failure detectors, with a simulated network and the in-memory store. */
final class WatchedCluster {
    private static final FailureDetectionConfig CONFIG = new FailureDetectionConfig(true, 3, 50, "INTERNAL");

    final Timeline timeline = new Timeline();
    private final InMemoryMetadataServer server = new InMemoryMetadataServer(timeline.loop(), timeline::nowMs);
    private final InMemoryMetadataStore operator = server.connect();
    private final Map<Integer, Member> members = new TreeMap<>();
    private final Set<Integer> listening = new HashSet<>();
    private final Map<List<Integer>, Finding> links =
            new TreeMap<>((a, b) -> a.toString().compareTo(b.toString()));
    /** The listeners of the idle connections, with their brokers and the ports they go to. */
    private final Map<BrokerProbe.Holder, List<Integer>> idle = new LinkedHashMap<>();

    /** One process. */
    static final class Member {
        final InMemoryMetadataStore store;
        final Timeline.Loop loop;
        final FailureDetector detector;

        Member(InMemoryMetadataStore store, Timeline.Loop loop, CoordinationEnvironment environment) {
            this.store = store;
            this.loop = loop;
            this.detector = new FailureDetector(store, environment, loop, CONFIG);
        }
    }

    WatchedCluster() {
        for (String folder : List.of("/brokers", BrokerIdZNode.PARENT)) {
            write(Write.create(folder, null));
        }
        write(Write.create("/controller_epoch", "1".getBytes(UTF_8)));
        pass(0);
    }

    CompletableFuture<?> write(Write write) {
        CompletableFuture<?> done = operator.multi(List.of(write));
        pass(0);
        return done;
    }

    long storeRequests() {
        return server.requests();
    }

    void pass(long ms) {
        timeline.advance(ms);
    }

    void start(int id) {
        InMemoryMetadataStore store = server.connect();
        Timeline.Loop loop = timeline.loop();
        CoordinationEnvironment environment = new CoordinationEnvironment(
                Time.SYSTEM,
                bound -> 0,
                Uuid::randomUuid,
                probeOf(id),
                new NoRegistrationMemory(),
                name -> loop,
                new Metrics());
        Member member = new Member(store, loop, environment);
        members.put(id, member);
        member.detector.onRegistered(register(store, id));
        pass(0);
    }

    /** A broker without a detector. */
    void startApaches(int id) {
        register(server.connect(), id);
        pass(0);
    }

    private static BrokerRegistration registration(int id, int port) {
        return new BrokerRegistration(
                id,
                List.of(
                        new EndPoint("EXTERNAL", SecurityProtocol.PLAINTEXT, "outside", 9000 + id),
                        new EndPoint("INTERNAL", SecurityProtocol.PLAINTEXT, "inside", port)),
                Optional.empty(),
                -1,
                0,
                BrokerRegistration.NO_EPOCH);
    }

    private BrokerRegistration register(InMemoryMetadataStore store, int id) {
        BrokerRegistration registration = registration(id, id);
        byte[] data = BrokerIdZNode.encode(registration);
        String path = BrokerIdZNode.path(id);
        store.multi(List.of(Write.createEphemeral(path, data), Write.setData(path, data, 0)));
        listening.add(id);
        return registration.withEpoch(epoch(id));
    }

    /** The broker listens to other brokers at another port, without registering again. */
    void move(int id, int port) {
        byte[] data = BrokerIdZNode.encode(registration(id, port));
        broker(id).store.multi(List.of(Write.setData(BrokerIdZNode.path(id), data, MetadataStore.ANY_VERSION)));
        listening.remove(id);
        listening.add(port);
        pass(0);
    }

    /** Restarts a killed broker, which replaces its old registration. */
    long takeOver(int id) {
        Node left = server.dump().get(BrokerIdZNode.path(id));
        if (left != null) {
            write(Write.delete(BrokerIdZNode.path(id), left.stat().version()));
        }
        start(id);
        return epoch(id);
    }

    void reregister(int id) {
        Member member = broker(id);
        write(Write.delete(BrokerIdZNode.path(id), MetadataStore.ANY_VERSION));
        member.detector.onRegistered(register(member.store, id));
        pass(0);
    }

    /** Others have removed the broker, but it lives and comes back. */
    void spare(int id) {
        long removed = epoch(id);
        Member member = broker(id);
        member.detector.onUnregistered();
        write(Write.delete(BrokerIdZNode.path(id), MetadataStore.ANY_VERSION));
        FailureMarkZNodes.spare(member.store, id, removed, 0);
        member.detector.onRegistered(register(member.store, id));
        pass(0);
    }

    void kill(int id) {
        listening.remove(id);
        if (members.containsKey(id)) {
            broker(id).loop.shutdown();
        }
    }

    void leave(int id) {
        kill(id);
        broker(id).store.close();
        pass(0);
    }

    void makeController(int id) {
        broker(id)
                .store
                .multi(List.of(
                        Write.createEphemeral(ControllerZNode.PATH, ControllerZNode.encode(id, 0)),
                        Write.setData("/controller_epoch", "2".getBytes(UTF_8), MetadataStore.ANY_VERSION)));
        pass(0);
    }

    Member broker(int id) {
        return members.get(id);
    }

    /** Sets the result of one broker's probes of another, whatever the other's real state is. */
    void from(int id, int other, Finding finding) {
        links.put(List.of(id, other), finding);
    }

    void heal(int id, int other) {
        links.remove(List.of(id, other));
    }

    private BrokerProbe probeOf(int id) {
        return new BrokerProbe() {
            @Override
            public CompletableFuture<Finding> probe(EndPoint endPoint) {
                return WatchedCluster.this.probe(id, endPoint);
            }

            @Override
            public Held hold(EndPoint endPoint, Holder holder) {
                Finding finding = probe(endPoint).join();
                if (finding == Finding.RESPONDS) {
                    idle.put(holder, List.of(id, endPoint.port()));
                    holder.onConnected();
                } else if (finding == Finding.REFUSED) {
                    holder.onEnd("refused", false);
                }
                return () -> idle.remove(holder);
            }
        };
    }

    /** Closes the connections that others hold to the broker, and returns their number. */
    int closeHeld(int id) {
        return endHeld(link -> link.get(1) == id, false);
    }

    /** The keepalives from one broker to another have just timed out, and new connections get no answer. */
    void cut(int id, int other) {
        from(id, other, Finding.UNREACHABLE);
        endHeld(List.of(id, other)::equals, true);
    }

    private int endHeld(Predicate<List<Integer>> link, boolean timedOut) {
        List<BrokerProbe.Holder> ended = idle.keySet().stream()
                .filter(holder -> link.test(idle.get(holder)))
                .toList();
        ended.forEach(idle::remove);
        ended.forEach(holder -> holder.onEnd("ended", timedOut));
        return ended.size();
    }

    private CompletableFuture<Finding> probe(int from, EndPoint endPoint) {
        Finding byLife = listening.contains(endPoint.port()) ? Finding.RESPONDS : Finding.REFUSED;
        Finding finding = endPoint.host().equals("inside") ? byLife : Finding.UNREACHABLE;
        return CompletableFuture.completedFuture(links.getOrDefault(List.of(from, endPoint.port()), finding));
    }

    /** All others lose their connections to it. */
    void hint(int id) {
        members.forEach((other, member) -> {
            if (other != id) {
                member.detector.suspect(id);
            }
        });
    }

    Set<Integer> registered() {
        Set<Integer> ids = new TreeSet<>();
        names(BrokerIdZNode.PARENT).forEach(name -> ids.add(Integer.valueOf(name)));
        return ids;
    }

    long epoch(int id) {
        return server.dump().get(BrokerIdZNode.path(id)).stat().czxid();
    }

    int controller() {
        Node node = server.dump().get(ControllerZNode.PATH);
        return node == null ? -1 : ControllerZNode.decode(node.data());
    }

    Set<String> marks(String beginning) {
        Set<String> marks = new TreeSet<>();
        names(FailureDetectionZNode.PARENT).stream()
                .filter(name -> name.startsWith(beginning))
                .forEach(marks::add);
        return marks;
    }

    Set<String> names(String parent) {
        Set<String> names = new TreeSet<>();
        for (String path : server.dump().keySet()) {
            if (path.startsWith(parent + "/")) {
                names.add(path.substring(parent.length() + 1));
            }
        }
        return names;
    }
}
