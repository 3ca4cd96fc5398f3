package io.barnabas.server.network;

import static io.barnabas.server.network.SocketServerTest.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.message.MetadataResponseData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import java.lang.reflect.Proxy;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An {@link Error} answers the request or closes its connection, and the request's memory is released. */
class ErrorsOnConnectionsTest {
    private static final int RECORD_BYTES = 500_000;

    private final BlockingQueue<RequestContext> held = new LinkedBlockingQueue<>();

    private static <T> T throwError() {
        throw new NoClassDefFoundError("thrown by a test");
    }

    @Test
    void shouldAnswerARequestWhoseHandlerThrows() {
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .with(ApiKeys.PRODUCE, true, (context, request) -> throwError())
                        .start();
                TestClient client = broker.connect()) {
            client.send(TestClient.produce(1, RECORD_BYTES));

            ProduceResponseData response =
                    client.receive(ApiKeys.PRODUCE, TestClient.PRODUCE_VERSION, 1, new ProduceResponseData());
            assertEquals(
                    Errors.UNKNOWN_SERVER_ERROR.code(),
                    response.responses().get(0).partitionResponses().get(0).errorCode());
            await(() -> broker.queuedRequestBytes() == 0);
        }
    }

    @Test
    void shouldCloseAndReleaseIfTheErrorResponseFailsToo() {
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .with(ApiKeys.PRODUCE, true, (context, request) -> {
                            ((ProduceRequestData) request).setTopicData(brokenList());
                            throwError();
                        })
                        .start();
                TestClient client = broker.connect()) {
            client.send(TestClient.produce(1, RECORD_BYTES));

            assertTrue(client.isClosedByServer());
            await(() -> broker.queuedRequestBytes() == 0);
        }
    }

    @Test
    void shouldCloseIfAResponseFromAnotherThreadCannotBeWritten() throws InterruptedException {
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .with(ApiKeys.PRODUCE, true, (context, request) -> held.add(context))
                        .start();
                TestClient client = broker.connect()) {
            client.send(TestClient.produce(1, RECORD_BYTES));

            held.poll(10, TimeUnit.SECONDS).respond(brokenMessage());

            assertTrue(client.isClosedByServer());
            await(() -> broker.queuedRequestBytes() == 0);
        }
    }

    @Test
    void shouldSendResponsesAlthoughTheObserverThrows() throws InterruptedException {
        try (TestSocketServer broker = new TestSocketServer.Builder()
                        .observer(request -> throwError())
                        .with(ApiKeys.PRODUCE, false, (context, request) -> held.add(context))
                        .start();
                TestClient client = broker.connect()) {
            client.send(TestClient.produce(1, 100));
            client.send(TestClient.metadata(2));

            held.poll(10, TimeUnit.SECONDS).noResponse();

            client.receive(ApiKeys.METADATA, TestClient.METADATA_VERSION, 2, new MetadataResponseData());
        }
    }

    private static ApiMessage brokenMessage() {
        return (ApiMessage) Proxy.newProxyInstance(
                ApiMessage.class.getClassLoader(),
                new Class<?>[] {ApiMessage.class},
                (proxy, method, arguments) -> throwError());
    }

    private static <T> List<T> brokenList() {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return throwError();
            }

            @Override
            public int size() {
                return 1;
            }
        };
    }
}
