package io.barnabas.clients;

import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseBroker;
import io.barnabas.common.message.MetadataResponseData.MetadataResponsePartition;
import io.barnabas.common.message.MetadataResponseData.MetadataResponseTopic;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.common.protocol.RequestHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** A broker with scripted responses over real sockets. Without other brokers, it is node 0 and leads every partition. */
public final class FakeBroker implements AutoCloseable {
    /** The metadata that all brokers of a cluster share. */
    private static final class Cluster {
        private final Map<String, Integer> topics = new ConcurrentSkipListMap<>();
        private final List<FakeBroker> brokers = new CopyOnWriteArrayList<>();
        private volatile int leader;
        private volatile int leaderEpoch;
    }

    private final Cluster cluster;
    private final int id;
    private final ServerSocket server;
    private final Map<ApiKeys, Function<ApiMessage, ApiMessage>> handlers = new ConcurrentHashMap<>();
    private final Map<ApiKeys, VersionRange> served = new EnumMap<>(ApiKeys.class);
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<ApiKeys> requested = new CopyOnWriteArrayList<>();
    private final Set<ApiKeys> toGarble = ConcurrentHashMap.newKeySet();

    public FakeBroker() throws IOException {
        this(new Cluster(), listen());
    }

    /** Behind a socket of the caller, such as one with TLS. */
    public FakeBroker(ServerSocket server) {
        this(new Cluster(), server);
    }

    /** Another broker of the same cluster. */
    public FakeBroker(FakeBroker member) throws IOException {
        this(member.cluster, listen());
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private FakeBroker(Cluster cluster, ServerSocket server) {
        this.cluster = cluster;
        id = cluster.brokers.size();
        cluster.brokers.add(this);
        this.server = server;
        serve(ApiKeys.API_VERSIONS, VersionRange.of(ApiKeys.API_VERSIONS), request -> versions());
        serve(ApiKeys.METADATA, VersionRange.of(ApiKeys.METADATA), this::metadata);
        Thread acceptor = new Thread(this::accept, "fake-broker");
        acceptor.setDaemon(true);
        acceptor.start();
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Leads every partition from now on. */
    public void lead() {
        cluster.leader = id;
        cluster.leaderEpoch++;
    }

    /** Sets the handler of an API. A null response closes the connection. */
    public FakeBroker serve(ApiKeys api, Function<ApiMessage, ApiMessage> handler) {
        return serve(api, VersionRange.of(api), handler);
    }

    public synchronized FakeBroker serve(ApiKeys api, VersionRange versions, Function<ApiMessage, ApiMessage> handler) {
        served.put(api, versions);
        handlers.put(api, handler);
        return this;
    }

    public FakeBroker topic(String name, int partitions) {
        cluster.topics.put(name, partitions);
        return this;
    }

    /** Knows nothing of the topic for now, as a broker that has just started. */
    public void forget(String name) {
        cluster.topics.remove(name);
    }

    /** Gives the next answer to an API a wrong correlation id. */
    public void garbleNext(ApiKeys api) {
        toGarble.add(api);
    }

    /** Every request in the order of arrival. */
    public List<ApiKeys> requested() {
        return requested;
    }

    private synchronized ApiMessage versions() {
        List<ApiVersionsResponseData.ApiVersion> versions = new ArrayList<>();
        served.forEach((api, range) -> versions.add(new ApiVersionsResponseData.ApiVersion()
                .setApiKey(api.id)
                .setMinVersion(range.min())
                .setMaxVersion(range.max())));
        return new ApiVersionsResponseData().setApiKeys(versions);
    }

    /** Builds this broker's Metadata response. */
    public ApiMessage metadata(ApiMessage request) {
        List<MetadataResponseTopic> responses = new ArrayList<>();
        List<MetadataRequestData.MetadataRequestTopic> wanted = ((MetadataRequestData) request).topics();
        if (wanted == null) {
            cluster.topics.keySet().forEach(name -> responses.add(topicMetadata(name)));
        } else {
            wanted.forEach(topic -> responses.add(topicMetadata(topic.name())));
        }
        List<MetadataResponseBroker> brokers = new ArrayList<>();
        for (FakeBroker broker : cluster.brokers) {
            brokers.add(new MetadataResponseBroker()
                    .setNodeId(broker.id)
                    .setHost("127.0.0.1")
                    .setPort(broker.server.getLocalPort()));
        }
        return new MetadataResponseData().setBrokers(brokers).setControllerId(0).setTopics(responses);
    }

    private MetadataResponseTopic topicMetadata(String name) {
        MetadataResponseTopic topic = new MetadataResponseTopic().setName(name);
        int count = cluster.topics.getOrDefault(name, 0);
        if (count == 0) {
            return topic.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }
        List<MetadataResponsePartition> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            partitions.add(new MetadataResponsePartition()
                    .setPartitionIndex(i)
                    .setLeaderId(cluster.leader)
                    .setLeaderEpoch(cluster.leaderEpoch)
                    .setReplicaNodes(List.of(cluster.leader))
                    .setIsrNodes(List.of(cluster.leader)));
        }
        return topic.setPartitions(partitions);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                socket.setTcpNoDelay(true);
                sockets.add(socket);
                Thread thread = new Thread(() -> talk(socket), "fake-broker-connection");
                thread.setDaemon(true);
                thread.start();
            }
        } catch (IOException e) {
            // Closed by the test.
            sockets.clear();
        }
    }

    private void talk(Socket socket) {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            while (true) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                if (!respond(frame, out)) {
                    return;
                }
            }
        } catch (EOFException | SocketException | SSLException e) {
            sockets.remove(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean respond(byte[] frame, DataOutputStream out) throws IOException {
        MessageReader reader = new MessageReader(Unpooled.wrappedBuffer(frame));
        RequestHeader header = RequestHeader.read(reader);
        ApiKeys api = header.api();
        short version = header.apiVersion();
        if (api == ApiKeys.API_VERSIONS && version > served.get(api).max()) {
            ApiMessage refusal = ((ApiVersionsResponseData) handlers.get(api).apply(null))
                    .setErrorCode(Errors.UNSUPPORTED_VERSION.code());
            write(header, refusal, (short) 0, out);
            return true;
        }
        requested.add(api);
        ApiMessage request = ApiMessages.newRequest(api);
        request.read(reader, version);
        ApiMessage response = handlers.get(api).apply(request);
        if (response == null) {
            return false;
        }
        boolean garbled = toGarble.remove(api);
        RequestHeader answered =
                garbled ? new RequestHeader(api, version, header.correlationId() + 1, header.clientId()) : header;
        write(answered, response, version, out);
        return true;
    }

    private static void write(RequestHeader header, ApiMessage response, short version, DataOutputStream out)
            throws IOException {
        ByteBuf buffer = Unpooled.buffer();
        MessageWriter writer = new MessageWriter(buffer);
        header.toResponseHeader().write(writer);
        response.write(writer, version);
        out.writeInt(buffer.readableBytes());
        out.write(buffer.array(), buffer.arrayOffset() + buffer.readerIndex(), buffer.readableBytes());
        out.flush();
    }

    /** Closes every connection; clients may come back. */
    public void disconnectAll() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        disconnectAll();
    }
}
