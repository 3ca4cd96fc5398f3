import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * The members of a consumer group of KIP-848, each with its own connection. They are not real consumers: a thousand of
 * those would use all of a small machine, and their time to settle would only show the heartbeat interval. These send a
 * heartbeat as soon as it can have an effect. Each line of the input is a command, and is answered with the microseconds
 * that it took:
 *
 * <ul>
 *   <li>{@code form PORT GROUP TOPIC PARTITIONS MEMBERS} returns when the new group has settled.
 *   <li>{@code join} adds a member, and returns when the group has settled again.
 *   <li>{@code leave} removes all members.
 * </ul>
 */
public final class ConsumerGroupLoad {
    private static final int LIMIT_MS = 60_000;
    private static final short VERSION = 1;

    private final int port;
    private final String group;
    private final String topic;
    private final int partitions;
    private final List<Member> members = new ArrayList<>();

    private ConsumerGroupLoad(int port, String group, String topic, int partitions) {
        this.port = port;
        this.group = group;
        this.topic = topic;
        this.partitions = partitions;
    }

    public static void main(String[] args) throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        ConsumerGroupLoad load = null;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ");
            long start = System.nanoTime();
            switch (words[0]) {
                case "form" -> {
                    load = new ConsumerGroupLoad(Integer.parseInt(words[1]), words[2], words[3], Integer.parseInt(words[4]));
                    load.form(Integer.parseInt(words[5]));
                }
                case "join" -> load.join();
                default -> load.leave();
            }
            System.out.println((System.nanoTime() - start) / 1000);
        }
    }

    private void form(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            members.add(new Member());
        }
        exchange(members);
        settle(100);
    }

    private void join() throws Exception {
        long deadline = deadline();
        int oldEpoch = members.get(0).epoch;
        Member added = new Member();
        members.add(added);
        exchange(List.of(added));
        // A broker may compute the assignment in the background. Until then the heartbeats of the others would be in vain.
        while (added.epoch <= oldEpoch) {
            pause(1, deadline);
            exchange(List.of(added));
        }
        settle(1);
    }

    /** Sends heartbeats until all have the same epoch and a fair share, and each partition has one owner. */
    private void settle(int pauseMs) throws Exception {
        long deadline = deadline();
        exchange(members);
        while (!isSettled()) {
            int newest = members.stream().mapToInt(member -> member.epoch).max().orElseThrow();
            List<Member> waiting = members.stream()
                    .filter(member -> member.epoch < newest || member.hasNews || member.count() < partitions / members.size())
                    .toList();
            exchange(waiting.isEmpty() ? members : waiting);
            if (!isSettled()) {
                pause(pauseMs, deadline);
            }
        }
    }

    private boolean isSettled() {
        Set<Integer> owned = new HashSet<>();
        members.forEach(member -> member.owned.forEach(each -> owned.addAll(each.partitions())));
        IntSummaryStatistics counts = members.stream().mapToInt(Member::count).summaryStatistics();
        if (counts.getSum() > owned.size()) {
            throw new IllegalStateException("a partition has two owners");
        }
        return owned.size() == partitions
                && counts.getMax() - counts.getMin() <= 1
                && members.stream().allMatch(member -> member.epoch == members.get(0).epoch && !member.hasNews);
    }

    private void leave() throws IOException {
        members.forEach(member -> member.epoch = -1);
        exchange(members);
        for (Member member : members) {
            member.socket.close();
        }
    }

    private static void exchange(List<Member> senders) throws IOException {
        for (Member member : senders) {
            member.send();
        }
        for (Member member : senders) {
            member.receive();
        }
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LIMIT_MS);
    }

    private static void pause(int ms, long deadline) throws InterruptedException {
        if (System.nanoTime() > deadline) {
            throw new IllegalStateException("the group did not settle");
        }
        Thread.sleep(ms);
    }

    private final class Member {
        private final String id = Uuid.randomUuid().toString();
        private final Socket socket = new Socket("127.0.0.1", port);
        private final DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        private int epoch;
        private List<ConsumerGroupHeartbeatRequestData.TopicPartitions> owned = List.of();
        /** Whether the broker does not know yet that this member has adopted its assignment. */
        private boolean hasNews = true;

        Member() throws IOException {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(LIMIT_MS);
        }

        int count() {
            return owned.isEmpty() ? 0 : owned.get(0).partitions().size();
        }

        /** Like a real consumer, it sends only the fields that have changed. */
        void send() throws IOException {
            ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId(group)
                    .setMemberId(id)
                    .setMemberEpoch(epoch)
                    .setTopicPartitions(hasNews ? owned : null);
            if (epoch == 0) {
                request.setRebalanceTimeoutMs(300_000).setSubscribedTopicNames(List.of(topic));
            }
            RequestHeaderData header = new RequestHeaderData()
                    .setRequestApiKey(request.apiKey())
                    .setRequestApiVersion(VERSION)
                    .setClientId("bench");
            ByteBuffer bytes = RequestUtils.serialize(header, (short) 2, request, VERSION);
            ByteBuffer frame = ByteBuffer.allocate(4 + bytes.remaining());
            socket.getOutputStream().write(frame.putInt(bytes.remaining()).put(bytes).array());
        }

        void receive() throws IOException {
            ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            // The header has a correlation id and no tagged fields.
            var response = new ConsumerGroupHeartbeatResponseData(new ByteBufferAccessor(frame.position(5)), VERSION);
            Errors.forCode(response.errorCode()).maybeThrow();
            epoch = response.memberEpoch();
            hasNews = response.assignment() != null;
            if (hasNews) {
                owned = response.assignment().topicPartitions().stream()
                        .map(each -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                                .setTopicId(each.topicId())
                                .setPartitions(each.partitions()))
                        .toList();
            }
        }
    }
}
