package io.barnabas.coordination.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.LeaderAndIsrRequestData;
import io.barnabas.common.message.LeaderAndIsrResponseData;
import io.barnabas.common.message.LeaderAndIsrResponseData.LeaderAndIsrPartitionError;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.ControllerEffect;
import io.barnabas.controller.ControllerEvent;
import io.barnabas.controller.ControllerEvent.LeaderAndIsrResponseReceived;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.controller.KafkaController;
import io.barnabas.coordination.BrokerChannel;
import io.barnabas.metadata.BrokerRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class BrokerRequestsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final BusyTerm term = new BusyTerm();
    private final Broker broker = new Broker();
    private final BrokerRequests requests = new BrokerRequests(broker, term, new OutstandingRequests());

    @Test
    void shouldReportAReplicaAsOnlineWhileTheEventOfItsFailureIsQueued() {
        // When
        respond(Errors.NONE);
        respond(Errors.KAFKA_STORAGE_ERROR);
        respond(Errors.NONE);
        respond(Errors.NONE);

        // Then
        assertEquals(
                List.of(
                        new LeaderAndIsrResponseReceived(0, Set.of(), Set.of(PARTITION)),
                        new LeaderAndIsrResponseReceived(0, Set.of(PARTITION), Set.of())),
                term.queued);
    }

    private void respond(Errors error) {
        broker.error = error;
        requests.send(new ControllerEffect.SendRequest(0, new LeaderAndIsrRequestData(), (short) 4));
    }

    private static final class Broker implements BrokerChannel {
        Errors error = Errors.NONE;

        @Override
        public void addBroker(BrokerRegistration broker, Runnable onOverflow) {}

        @Override
        public void removeBroker(int brokerId) {}

        @Override
        public void send(int brokerId, ApiMessage request, short version, Consumer<ApiMessage> onResponse) {
            LeaderAndIsrResponseData response = new LeaderAndIsrResponseData();
            response.partitionErrors()
                    .add(new LeaderAndIsrPartitionError()
                            .setTopicName(PARTITION.topic())
                            .setErrorCode(error.code()));
            onResponse.accept(response);
        }
    }

    /** A term that waits for a write, and so decides none of its events. */
    private static final class BusyTerm implements TermContext {
        final List<ControllerEvent> queued = new ArrayList<>();
        private final KafkaController kafka =
                new KafkaController(0, "PLAINTEXT", InterBrokerProtocol.parse("3.9-IV0"), true);

        @Override
        public KafkaController kafka() {
            return kafka;
        }

        @Override
        public void execute(Runnable work) {
            work.run();
        }

        @Override
        public void executeLater(Runnable work, long delayMs) {}

        @Override
        public <T> void read(CompletableFuture<T> read, Consumer<T> then) {}

        @Override
        public void submit(ControllerEvent event) {
            queued.add(((ControllerEvent.ResponseOf) event).response());
        }

        @Override
        public void wake() {}
    }
}
