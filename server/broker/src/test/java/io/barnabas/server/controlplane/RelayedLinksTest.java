package io.barnabas.server.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionRequestData.PartitionData;
import io.barnabas.common.message.AlterPartitionRequestData.TopicData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.coordination.BrokerRelay;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.ConnectionNumbers;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import io.barnabas.server.replica.ReplicaFixture;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A controller's link to broker 0, with a relay that the test plays. */
class RelayedLinksTest implements BrokerRelay, ResponseHandler {
    private final FakeLinks direct = new FakeLinks();
    private final ReplicaFixture broker = new ReplicaFixture();
    private final LocalBroker localBroker = new LocalBroker(broker.manager, Runnable::run);
    private final RelayedLinks links = new RelayedLinks(direct, this, false);
    private final BrokerLink link = links.open(0, null, "1");
    private final ApiMessage role = ReplicaFixture.leaderAndIsr(1, 0, 4, List.of(0), 0);
    private final CompletableFuture<byte[]> call = new CompletableFuture<>();
    private final List<Object> outcomes = new ArrayList<>();
    private Supplier<Handler> acceptor;
    private byte[] relayed;
    private boolean cut = true;

    @BeforeEach
    void sendRole() {
        links.serve(localBroker, null);
        link.send(role, (short) 7, 30_000, this);
    }

    @Test
    void shouldUseTheRelayOnlyWhileItIsNeeded() {
        call.complete(acceptor.get().handle(relayed).join());
        direct.loop.run();
        cut = false;
        link.send(role, (short) 7, 30_000, this);

        assertEquals(4, broker.manager.partition("orders", 0).state().leaderEpoch());
        assertEquals(List.of(LeaderAndIsrResponseData.class), outcomes);
        assertEquals(1, direct.last().sent.size());
    }

    @Test
    void shouldDropLateRequestsOnEitherWay() {
        long beforeCut = ConnectionNumbers.next();
        acceptor.get().handle(relayed).join();
        assertFalse(localBroker.admit(role, beforeCut, () -> {}));

        Handler beforeRepair = acceptor.get();
        assertTrue(localBroker.admit(role, ConnectionNumbers.next(), () -> {}));
        assertThrows(LinkException.class, () -> beforeRepair.handle(relayed));
    }

    @Test
    void shouldRelayAllProposalsExceptAShrinkToTheLeader() {
        link.send(proposals(List.of(List.of(0), List.of(0, 1))), (short) 1, 30_000, this);

        var sent = new AlterPartitionRequestData();
        sent.read(new MessageReader(Unpooled.wrappedBuffer(relayed).skipBytes(4), 100), (short) 1);
        assertEquals(proposals(List.of(List.of(0, 1))).toString(), sent.toString());
    }

    @Test
    void shouldKeepAShrinkToTheLeaderUntilTheLinkWorks() {
        relayed = null;
        AlterPartitionRequestData shrink = proposals(List.of(List.of(0)));

        link.send(shrink, (short) 1, 30_000, this);
        direct.loop.run();
        cut = false;
        link.send(shrink, (short) 1, 30_000, this);

        assertNull(relayed);
        assertEquals(List.of(AlterPartitionResponseData.class), outcomes);
        assertEquals(1, direct.last().sent.size());
    }

    @Test
    void shouldBrieflyTryTheControlPlaneListenerForAShrinkToTheLeader() {
        BrokerLink controlPlane = new RelayedLinks(direct, this, true).open(0, null, "1");

        controlPlane.send(proposals(List.of(List.of(0))), (short) 1, 30_000, this);
        FakeLinks.Sent attempt = direct.last().sent.remove();
        attempt.fail(LinkException.Cause.TIMED_OUT);

        // An empty response lets later proposals join the next request.
        assertEquals(2_000, attempt.timeoutMs());
        assertEquals(List.of(AlterPartitionResponseData.class), outcomes);
    }

    /** Each partition's number is the size of its ISR. */
    private static AlterPartitionRequestData proposals(List<List<Integer>> isrs) {
        var topic = new TopicData().setTopicName("orders");
        isrs.forEach(isr -> topic.partitions()
                .add(new PartitionData().setPartitionIndex(isr.size()).setNewIsr(isr)));
        return new AlterPartitionRequestData().setBrokerId(0).setBrokerEpoch(7).setTopics(List.of(topic));
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMED_OUT", "CLOSED"})
    void shouldEndTheCallWithItsRequest(LinkException.Cause cause) {
        if (cause == LinkException.Cause.CLOSED) {
            link.close();
        }

        direct.loop.advance(30_000);

        assertTrue(call.isDone());
        assertEquals(List.of(cause), outcomes);
    }

    @Override
    public boolean isNeeded(int brokerId) {
        return cut;
    }

    @Override
    public CompletableFuture<byte[]> call(int brokerId, Supplier<byte[]> request) {
        relayed = request.get();
        return call;
    }

    @Override
    public void setAcceptor(Supplier<Handler> newAcceptor) {
        acceptor = newAcceptor;
    }

    @Override
    public void onResponse(ApiMessage response, Runnable release) {
        outcomes.add(response.getClass());
    }

    @Override
    public void onFailure(LinkException failure) {
        outcomes.add(failure.why());
    }
}
