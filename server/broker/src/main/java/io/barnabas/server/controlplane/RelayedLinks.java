package io.barnabas.server.controlplane;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.concurrent.Loop;
import io.barnabas.common.message.AlterPartitionRequestData;
import io.barnabas.common.message.AlterPartitionResponseData;
import io.barnabas.common.message.ApiMessages;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.MessageReader;
import io.barnabas.common.protocol.MessageWriter;
import io.barnabas.coordination.BrokerRelay;
import io.barnabas.coordination.Controller;
import io.barnabas.metadata.EndPoint;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.BrokerLinks;
import io.barnabas.server.link.ConnectionNumbers;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.LinkException.Cause;
import io.barnabas.server.link.ResponseHandler;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The links between the controller and the brokers. While one is cut, its requests go through the {@link BrokerRelay}, as API key, version
 * and body. Those of one link that are in flight together can then overtake each other.
 *
 * <p>A proposal to shrink an ISR to its leader is never relayed, because that would leave the only complete copy on a broker that may be
 * isolated. The leader may have made it in the seconds before it knew of the cut. The response lacks such a proposal, so the
 * {@link AlterPartitionManager} repeats it until the link works again.
 *
 * <p>Relayed requests are not authorized: whoever can write to ZooKeeper can also change the ACLs.
 */
public final class RelayedLinks implements BrokerLinks {
    /** The timeout of a request to the control plane listener while the link counts as cut. Later proposals wait for so long. */
    private static final int DIRECT_ATTEMPT_MS = 2_000;

    private final BrokerLinks links;
    private final BrokerRelay relay;
    private final boolean hasControlPlaneListener;
    private final List<Link> open = new CopyOnWriteArrayList<>();

    /** @param hasControlPlaneListener whether these links have a listener of their own, which can work while the relay is in use */
    public RelayedLinks(BrokerLinks links, BrokerRelay relay, boolean hasControlPlaneListener) {
        this.hasControlPlaneListener = hasControlPlaneListener;
        this.links = links;
        this.relay = relay;
    }

    @Override
    public BrokerLink open(int brokerId, EndPoint endPoint, String clientId) {
        Link link = new Link(brokerId, links.open(brokerId, endPoint, clientId));
        open.add(link);
        return link;
    }

    /** Fails the direct requests to a broker, so that their senders retry through the relay. */
    public void onCut(int brokerId) {
        open.stream().filter(link -> link.brokerId == brokerId).forEach(link -> link.direct.disconnect());
    }

    /** Handles the requests that other brokers relay to this one. Each counts as a new connection. */
    public void serve(LocalBroker localBroker, Controller controller) {
        relay.setAcceptor(() -> {
            long number = ConnectionNumbers.next();
            return bytes -> {
                MessageReader reader = reader(bytes);
                ApiKeys api = ApiKeys.forId(reader.readShort("apiKey"));
                short version = reader.readShort("version");
                ApiMessage request = ApiMessages.newRequest(api);
                request.read(reader, version);
                CompletableFuture<? extends ApiMessage> response =
                        switch (api) {
                            case ALTER_PARTITION, CONTROLLED_SHUTDOWN, ALLOCATE_PRODUCER_IDS ->
                                LinkToController.sendRequest(controller, request, version);
                            default -> execute(localBroker, request, version, number);
                        };
                return response.thenApply(message -> MessageWriter.toBytes(writer -> message.write(writer, version)));
            };
        });
    }

    private static CompletableFuture<ApiMessage> execute(
            LocalBroker localBroker, ApiMessage request, short version, long number) {
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        if (!localBroker.admit(
                request,
                number,
                () -> localBroker.execute(request, version, response::complete, response::completeExceptionally))) {
            throw new LinkException(Cause.DISCONNECTED, "the controller has sent newer requests");
        }
        return response;
    }

    private static MessageReader reader(byte[] bytes) {
        return new MessageReader(Unpooled.wrappedBuffer(bytes), RequestHandler.MAX_CLUSTER_REQUEST_ELEMENTS);
    }

    private final class Link implements BrokerLink {
        private final int brokerId;
        private final BrokerLink direct;
        private final List<CompletableFuture<byte[]>> calls = new CopyOnWriteArrayList<>();

        Link(int brokerId, BrokerLink direct) {
            this.brokerId = brokerId;
            this.direct = direct;
        }

        @Override
        public ScheduledExecutorService loop() {
            return direct.loop();
        }

        @Override
        public boolean inLoop() {
            return direct.inLoop();
        }

        @Override
        public void send(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            if (!relay.isNeeded(brokerId) || !open.contains(this)) {
                direct.send(request, version, timeoutMs, handler);
            } else if (request instanceof AlterPartitionRequestData proposals) {
                AlterPartitionRequestData allowed = AlterPartitionMessages.withoutLoneLeaders(proposals);
                if (!allowed.topics().isEmpty()) {
                    relay(allowed, version, timeoutMs, handler);
                } else if (hasControlPlaneListener) {
                    tryDirectly(request, version, handler);
                } else {
                    Loop.tryExecute(loop(), () -> answerNone(handler));
                }
            } else {
                relay(request, version, timeoutMs, handler);
            }
        }

        private void tryDirectly(ApiMessage request, short version, ResponseHandler handler) {
            direct.send(request, version, DIRECT_ATTEMPT_MS, new ResponseHandler() {
                @Override
                public void onResponse(ApiMessage response, Runnable release) {
                    handler.onResponse(response, release);
                }

                @Override
                public void onFailure(LinkException failure) {
                    answerNone(handler);
                }
            });
        }

        /** A failure would make the sender repeat the same request for a minute, and later proposals would wait behind it. */
        private static void answerNone(ResponseHandler handler) {
            handler.onResponse(new AlterPartitionResponseData(), () -> {});
        }

        private void relay(ApiMessage request, short version, int timeoutMs, ResponseHandler handler) {
            CompletableFuture<byte[]> call = relay.call(
                    brokerId,
                    () -> MessageWriter.toBytes(writer -> {
                        writer.writeShort(request.apiKey());
                        writer.writeShort(version);
                        request.write(writer, version);
                    }));
            calls.add(call);
            Future<?> timeout = Loop.trySchedule(
                    loop(), () -> call.completeExceptionally(failure(Cause.TIMED_OUT, "no answer in time")), timeoutMs);
            call.thenApply(bytes -> {
                        ApiMessage response = ApiMessages.newResponse(ApiKeys.forId(request.apiKey()));
                        response.read(reader(bytes), version);
                        return response;
                    })
                    .whenComplete((response, thrown) -> Loop.tryExecute(loop(), () -> {
                        calls.removeIf(CompletableFuture::isDone);
                        timeout.cancel(false);
                        if (thrown == null) {
                            handler.onResponse(response, () -> {});
                        } else {
                            RuntimeException cause = Failures.triage(Futures.cause(thrown));
                            handler.onFailure(
                                    cause instanceof LinkException known
                                            ? known
                                            : failure(Cause.DISCONNECTED, cause.getMessage()));
                        }
                    }));
        }

        private LinkException failure(Cause cause, String reason) {
            return new LinkException(cause, "broker " + brokerId + ", through ZooKeeper: " + reason);
        }

        @Override
        public void close() {
            open.remove(this);
            direct.close();
            calls.forEach(call -> call.completeExceptionally(failure(Cause.CLOSED, "the link is closed")));
        }
    }
}
