import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import io.barnabas.common.Uuid;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.ApiVersionsResponseData.ApiVersion;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrPartitionError;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrTopicError;
import io.barnabas.common.message.StopReplicaRequestData;
import io.barnabas.common.message.StopReplicaResponseData;
import io.barnabas.common.message.StopReplicaResponseData.StopReplicaPartitionError;
import io.barnabas.common.message.UpdateMetadataRequestData;
import io.barnabas.common.message.UpdateMetadataResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.Stat;

/**
 * Brokers that only register, answer the controller and note what it tells them. They share one thread and one ZooKeeper
 * session. The arguments are {@code ZOOKEEPER PARTITIONS PORT...}, with one port for each stub. The replicas are spread evenly
 * over the stubs and the real broker 1, the victim. Each input line is a command with one line as its answer:
 *
 * <ul>
 *   <li>{@code register} registers the stubs, and takes {@code /controller}.
 *   <li>{@code create} waits for the victim's registration, writes the partitions, and gives {@code /controller} up. In another
 *       order, the controller would conclude that brokers have restarted since their partitions were written.
 *   <li>{@code await GOAL CONTROLLER_EPOCH} answers {@code reached CONTROLLER_ID BYTES}, or after two seconds what is missing.
 * </ul>
 */
public final class StubBrokers {
    private static final int VICTIM = 1;
    private static final int FIRST_STUB = 100;
    private static final int TOPIC_PARTITIONS = 100;
    private static final String TOPIC_PREFIX = "topic-";
    private static final int STUB_EPOCH = 1;
    private static final int VICTIM_EPOCH = 2;

    private enum Goal {
        /** Each partition that the victim led has a new leader, which has its LeaderAndIsr. */
        LEADERS,
        /** All leaders, and the metadata of all stubs, have the in-sync replicas without the victim. */
        CHANGES,
        /** Each stub has got all partitions in UpdateMetadata, and all of its own in LeaderAndIsr. */
        EVERYTHING
    }

    /** An UpdateMetadata request. The changed partitions are the victim's that no longer have it in sync. */
    private record Metadata(int controllerId, int controllerEpoch, int[] partitions, int[] changed) {}

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Stub> stubs = new ArrayList<>();
    private final Map<Integer, Term> terms = new ConcurrentHashMap<>();
    /** By length and checksum. Most requests are the same for all stubs, and decoding each would take longer than sending it. */
    private final Map<Long, Metadata> decoded = new HashMap<>();

    private final Map<Integer, BitSet> partitionsOfBroker = new HashMap<>();
    private final BitSet all = new BitSet();
    private final BitSet ledByVictim = new BitSet();
    private final CuratorFramework zooKeeper;
    private final int partitions;

    private StubBrokers(String[] args) {
        zooKeeper = CuratorFrameworkFactory.newClient(args[0], 60_000, 60_000, new RetryOneTime(0));
        partitions = Integer.parseInt(args[1]);
        for (int i = 2; i < args.length; i++) {
            stubs.add(new Stub(FIRST_STUB + stubs.size(), Integer.parseInt(args[i])));
        }
        require(stubs.size() >= 2 && partitions > stubs.size(), "Use two stubs or more, and more partitions than stubs");
        all.set(0, partitions);
        for (int partition = 0; partition < partitions; partition++) {
            for (int broker : replicas(partition)) {
                partitionsOfBroker.computeIfAbsent(broker, id -> new BitSet()).set(partition);
            }
            ledByVictim.set(partition, replicas(partition).get(0) == VICTIM);
        }
    }

    public static void main(String[] args) {
        try {
            StubBrokers cluster = new StubBrokers(args);
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                String[] words = line.split(" ");
                System.out.println(
                        switch (words[0]) {
                            case "register" -> cluster.register();
                            case "create" -> cluster.create();
                            default -> cluster.term(Integer.parseInt(words[2])).await(Goal.valueOf(words[1]));
                        });
            }
            System.exit(0);
        } catch (Exception e) {
            fail(e);
        }
    }

    /** Without a stack trace, because the benchmark shows only the end of the log. */
    private static void fail(Throwable failure) {
        System.err.println("The stubs failed: " + failure);
        Runtime.getRuntime().halt(1);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    /** The followers change with each turn, so that the victim shares partitions with all stubs. */
    private List<Integer> replicas(int partition) {
        int brokers = stubs.size() + 1;
        int turn = partition / brokers;
        return IntStream.of(0, 1 + turn % (brokers - 1), 1 + (turn + 1) % (brokers - 1))
                .map(distance -> (partition + distance) % brokers)
                .mapToObj(index -> index == 0 ? VICTIM : FIRST_STUB + index - 1)
                .toList();
    }

    private static int number(String topic, int index) {
        return Integer.parseInt(topic, TOPIC_PREFIX.length(), topic.length(), 10) * TOPIC_PARTITIONS + index;
    }

    private String register() throws Exception {
        String connect = zooKeeper.getZookeeperClient().getCurrentConnectionString();
        try (CuratorFramework root = CuratorFrameworkFactory.newClient(connect.split("/")[0], new RetryOneTime(0))) {
            root.start();
            root.create().forPath(connect.substring(connect.indexOf('/')));
        }
        zooKeeper.start();
        zooKeeper.create().forPath("/controller_epoch", json("" + STUB_EPOCH));
        zooKeeper.create().withMode(EPHEMERAL)
                .forPath("/controller", json("{'version':2,'brokerid':" + FIRST_STUB + ",'timestamp':'0'}"));
        for (Stub stub : stubs) {
            stub.register();
        }
        return "registered";
    }

    private String create() throws Exception {
        CountDownLatch registered = new CountDownLatch(1);
        Watcher watcher = event -> registered.countDown();
        Stat victim = zooKeeper.checkExists().usingWatcher(watcher).forPath("/brokers/ids/" + VICTIM);
        require(victim != null || registered.await(2, TimeUnit.MINUTES), "Broker " + VICTIM + " did not register");
        for (int first = 0; first < partitions; first += TOPIC_PARTITIONS) {
            zooKeeper.getZookeeperClient().getZooKeeper().multi(topic(first));
        }
        zooKeeper.delete().forPath("/controller");
        return "created";
    }

    private List<Op> topic(int first) {
        String name = TOPIC_PREFIX + first / TOPIC_PARTITIONS;
        String path = "/brokers/topics/" + name;
        StringJoiner assignment = new StringJoiner(",");
        List<Op> nodes = new ArrayList<>(List.of(node(path + "/partitions", null)));
        for (int index = 0; index < Math.min(TOPIC_PARTITIONS, partitions - first); index++) {
            List<Integer> replicas = replicas(first + index);
            assignment.add("'" + index + "':" + replicas);
            nodes.add(node(path + "/partitions/" + index, null));
            nodes.add(node(path + "/partitions/" + index + "/state", json("{'controller_epoch':" + STUB_EPOCH + ",'leader':"
                    + replicas.get(0) + ",'version':1,'leader_epoch':0,'isr':" + replicas + "}")));
        }
        nodes.add(0, node("/config/topics/" + name, json("{'version':1,'config':{}}")));
        nodes.add(1, node(path, json("{'partitions':{" + assignment + "},'topic_id':'" + Uuid.randomUuid()
                + "','adding_replicas':{},'removing_replicas':{},'version':3}")));
        return nodes;
    }

    private static Op node(String path, byte[] data) {
        return Op.create(path, data, OPEN_ACL_UNSAFE, PERSISTENT);
    }

    /** Compact, like a broker's, so that ZooKeeper needs the same heap. */
    private static byte[] json(String singleQuoted) {
        return singleQuoted.replace('\'', '"').replace(" ", "").getBytes(UTF_8);
    }

    private Term term(int controllerEpoch) {
        require(controllerEpoch <= VICTIM_EPOCH + 1, "There was an unexpected election of a controller");
        return terms.computeIfAbsent(controllerEpoch, epoch -> new Term());
    }

    /** The partitions that the controller of one epoch has not told yet, by goal and by stub. */
    private final class Term {
        private final Map<Goal, CompletableFuture<String>> reached = new EnumMap<>(Goal.class);
        private final BitSet leaders = (BitSet) ledByVictim.clone();
        private final BitSet inSyncSets = (BitSet) partitionsOfBroker.get(VICTIM).clone();
        private final Map<Stub, BitSet> changes = new HashMap<>();
        private final Map<Stub, BitSet> metadata = new HashMap<>();
        private final Map<Stub, BitSet> roles = new HashMap<>();
        private long bytes;

        Term() {
            for (Goal goal : Goal.values()) {
                reached.put(goal, new CompletableFuture<>());
            }
            for (Stub stub : stubs) {
                changes.put(stub, (BitSet) inSyncSets.clone());
                metadata.put(stub, (BitSet) all.clone());
                roles.put(stub, (BitSet) partitionsOfBroker.get(stub.id).clone());
            }
        }

        void count(int controllerId, ByteBuf frame) {
            bytes += Integer.BYTES + frame.writerIndex();
            Map.of(
                            Goal.LEADERS, leaders.isEmpty(),
                            Goal.CHANGES, inSyncSets.isEmpty() && waiting(changes) == 0,
                            Goal.EVERYTHING, waiting(metadata) == 0 && waiting(roles) == 0)
                    .forEach((goal, done) -> {
                        if (done) {
                            reached.get(goal).complete("reached " + controllerId + " " + bytes);
                        }
                    });
        }

        private static long waiting(Map<Stub, BitSet> untold) {
            return untold.values().stream().filter(rest -> !rest.isEmpty()).count();
        }

        String await(Goal goal) throws Exception {
            try {
                return reached.get(goal).get(2, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                return loop.submit(() -> goal == Goal.EVERYTHING
                                ? waiting(metadata) + " stubs lack metadata, and " + waiting(roles) + " lack roles"
                                : leaders.cardinality() + " partitions lack a leader, " + inSyncSets.cardinality()
                                        + " a new in-sync set, and " + waiting(changes) + " stubs lack these changes")
                        .get();
            }
        }
    }

    @Sharable
    private final class Stub extends SimpleChannelInboundHandler<ByteBuf> {
        private final int id;
        private final int port;
        private volatile long epoch;

        Stub(int id, int port) {
            this.id = id;
            this.port = port;
        }

        void register() throws Exception {
            new ServerBootstrap()
                    .group(loop)
                    .channel(NioServerSocketChannel.class)
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(100 << 20, 0, 4, 0, 4), Stub.this);
                        }
                    })
                    .bind("127.0.0.1", port)
                    .sync();
            Stat stat = new Stat();
            zooKeeper.create().storingStatIn(stat).creatingParentsIfNeeded().withMode(EPHEMERAL).forPath("/brokers/ids/" + id,
                    json("{'features':{},'listener_security_protocol_map':{'PLAINTEXT':'PLAINTEXT'},'endpoints':"
                            + "['PLAINTEXT://127.0.0.1:" + port + "'],'jmx_port':-1,'port':" + port
                            + ",'host':'127.0.0.1','version':5,'timestamp':'0'}"));
            epoch = stat.getCzxid();
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            RequestHeader header = RequestHeader.read(new MessageReader(frame));
            short version = header.apiVersion();
            ApiMessage response = switch (header.api()) {
                case API_VERSIONS -> apiVersions();
                case LEADER_AND_ISR -> leaderAndIsr(frame, version);
                case UPDATE_METADATA -> updateMetadata(frame, version);
                case STOP_REPLICA -> stopReplica(frame, version);
                // The victim's fetches wait, as they do at an idle leader.
                default -> null;
            };
            if (response != null) {
                MessageWriter writer = new MessageWriter(context.alloc().buffer().writeInt(0));
                header.toResponseHeader().write(writer);
                response.write(writer, version);
                context.writeAndFlush(writer.buffer().setInt(0, writer.buffer().writerIndex() - Integer.BYTES));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            if (!(failure instanceof IOException)) {
                fail(failure);
            }
        }

        private static ApiMessage apiVersions() {
            return new ApiVersionsResponseData().setApiKeys(ApiKeys.zkBrokerApis().stream()
                    .map(api -> new ApiVersion().setApiKey(api.id).setMinVersion(api.oldestVersion()).setMaxVersion(api.latestVersion()))
                    .toList());
        }

        private void checkEpoch(long brokerEpoch) {
            require(brokerEpoch == epoch, "A request has the epoch of another broker");
        }

        private ApiMessage leaderAndIsr(ByteBuf frame, short version) {
            LeaderAndIsrRequestData request = new LeaderAndIsrRequestData();
            request.read(new MessageReader(frame), version);
            checkEpoch(request.brokerEpoch());
            Term term = term(request.controllerEpoch());
            List<LeaderAndIsrTopicError> topics = new ArrayList<>();
            for (var topic : request.topicStates()) {
                List<LeaderAndIsrPartitionError> results = new ArrayList<>();
                for (var state : topic.partitionStates()) {
                    int partition = number(topic.topicName(), state.partitionIndex());
                    term.roles.get(this).clear(partition);
                    if (state.leader() == id && !state.isr().contains(VICTIM)) {
                        term.leaders.clear(partition);
                        term.inSyncSets.clear(partition);
                    }
                    results.add(new LeaderAndIsrPartitionError().setPartitionIndex(state.partitionIndex()));
                }
                topics.add(new LeaderAndIsrTopicError().setTopicId(topic.topicId()).setPartitionErrors(results));
            }
            term.count(request.controllerId(), frame);
            return new LeaderAndIsrResponseData().setTopics(topics);
        }

        private ApiMessage updateMetadata(ByteBuf frame, short version) {
            // Only the broker's epoch differs between stubs. It follows the controller's id, kind (version 8) and epoch.
            int brokerEpochAt = frame.readerIndex() + (version >= 8 ? 9 : 8);
            int restAt = brokerEpochAt + Long.BYTES;
            checkEpoch(frame.getLong(brokerEpochAt));
            CRC32C checksum = new CRC32C();
            checksum.update(frame.nioBuffer(frame.readerIndex(), brokerEpochAt - frame.readerIndex()));
            checksum.update(frame.nioBuffer(restAt, frame.writerIndex() - restAt));
            Metadata request = decoded.computeIfAbsent(
                    (long) frame.readableBytes() << 32 | checksum.getValue(), key -> decode(frame, version));
            Term term = term(request.controllerEpoch());
            clear(term.metadata.get(this), request.partitions());
            clear(term.changes.get(this), request.changed());
            term.count(request.controllerId(), frame);
            return new UpdateMetadataResponseData();
        }

        private static void clear(BitSet untold, int[] told) {
            for (int partition : told) {
                untold.clear(partition);
            }
        }

        private Metadata decode(ByteBuf frame, short version) {
            UpdateMetadataRequestData request = new UpdateMetadataRequestData();
            request.read(new MessageReader(frame), version);
            IntStream.Builder told = IntStream.builder();
            IntStream.Builder changed = IntStream.builder();
            for (var topic : request.topicStates()) {
                for (var state : topic.partitionStates()) {
                    int partition = number(topic.topicName(), state.partitionIndex());
                    told.add(partition);
                    if (state.replicas().contains(VICTIM) && !state.isr().contains(VICTIM)) {
                        require(request.controllerEpoch() > VICTIM_EPOCH, "The victim left an in-sync set before it was killed");
                        changed.add(partition);
                    }
                }
            }
            return new Metadata(request.controllerId(), request.controllerEpoch(), told.build().toArray(), changed.build().toArray());
        }

        private ApiMessage stopReplica(ByteBuf frame, short version) {
            StopReplicaRequestData request = new StopReplicaRequestData();
            request.read(new MessageReader(frame), version);
            checkEpoch(request.brokerEpoch());
            term(request.controllerEpoch()).count(request.controllerId(), frame);
            return new StopReplicaResponseData().setPartitionErrors(request.topicStates().stream()
                    .flatMap(topic -> topic.partitionStates().stream().map(state -> new StopReplicaPartitionError()
                            .setTopicName(topic.topicName())
                            .setPartitionIndex(state.partitionIndex())))
                    .toList());
        }
    }
}
