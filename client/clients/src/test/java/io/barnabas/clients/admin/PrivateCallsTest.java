package io.barnabas.clients.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.clients.FakeBroker;
import io.barnabas.common.message.AlterBalancerRequestData;
import io.barnabas.common.message.AlterBalancerResponseData;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.message.DescribeClusterResponseData;
import io.barnabas.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.Errors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Broker 0 is the bootstrap server. A broker that serves nothing of the balancer stands for one of Apache's. */
@Timeout(30)
class PrivateCallsTest {
    private final List<FakeBroker> brokers = new ArrayList<>();
    private Admin admin;

    @BeforeEach
    void start() throws IOException {
        brokers.add(new FakeBroker());
        brokers.add(new FakeBroker(brokers.get(0)));
        brokers.add(new FakeBroker(brokers.get(0)));
        DescribeClusterResponseData cluster = new DescribeClusterResponseData();
        for (int id = 0; id < brokers.size(); id++) {
            cluster.brokers().add(new DescribeClusterBroker().setBrokerId(id));
        }
        brokers.forEach(broker -> broker.serve(ApiKeys.DESCRIBE_CLUSTER, request -> cluster));
        admin = Admin.create(Map.of("bootstrap.servers", brokers.get(0).address(), "retry.backoff.ms", "5"));
    }

    @AfterEach
    void stop() throws IOException {
        admin.close();
        for (FakeBroker broker : brokers) {
            broker.close();
        }
    }

    /** Makes a broker one of ours, which takes the given broker for the balancer. */
    private void barnabas(int id, IntSupplier balancer) {
        brokers.get(id).serve(ApiKeys.DESCRIBE_BALANCER, request -> {
            int elected = balancer.getAsInt();
            Errors error = elected == id ? Errors.NONE : Errors.NOT_CONTROLLER;
            return new DescribeBalancerResponseData().setErrorCode(error.code()).setBalancerId(elected);
        });
    }

    private int balancer() throws Exception {
        return admin.privateCalls()
                .describeBalancer(0, CallOptions.DEFAULT)
                .get()
                .balancerId();
    }

    private static ApiException failureOf(CompletableFuture<?> call) {
        return (ApiException) assertThrows(ExecutionException.class, call::get).getCause();
    }

    @Test
    void shouldFindTheBalancerFromApachesBrokerAndRememberIt() throws Exception {
        barnabas(1, () -> 2);
        barnabas(2, () -> 2);

        assertEquals(2, balancer());
        assertEquals(2, balancer());

        assertEquals(1, Collections.frequency(brokers.get(1).requested(), ApiKeys.DESCRIBE_BALANCER));
    }

    @Test
    void shouldWaitForAnElection() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        barnabas(0, () -> asked.incrementAndGet() < 3 ? -1 : 2);
        barnabas(1, () -> 2);
        barnabas(2, () -> 2);

        assertEquals(2, balancer());
    }

    @Test
    void shouldFindTheSuccessorIfTheBalancerDiesDuringACall() throws Exception {
        // Given
        AtomicInteger elected = new AtomicInteger(2);
        List.of(0, 1, 2).forEach(id -> barnabas(id, elected::get));
        assertEquals(2, balancer());

        // When
        brokers.get(2).serve(ApiKeys.DESCRIBE_BALANCER, request -> {
            elected.set(1);
            return null;
        });

        // Then
        assertEquals(1, balancer());
    }

    @Test
    void shouldGiveUpIfBrokersKeepNamingEachOther() {
        barnabas(0, () -> 1);
        barnabas(1, () -> 0);
        barnabas(2, () -> 0);

        ApiException failure = failureOf(admin.privateCalls().describeBalancer(0, new CallOptions(200)));

        assertEquals(Errors.REQUEST_TIMED_OUT, failure.error());
    }

    @Test
    void shouldSayThatTheBalancerNeedsOneOfOurBrokers() {
        ApiException failure = failureOf(admin.privateCalls().alterBalancer(new AlterBalancerRequestData()));

        assertEquals(Errors.UNSUPPORTED_VERSION, failure.error());
        assertEquals("The balancer needs at least one Barnabas broker, and none is running.", failure.getMessage());
    }

    @Test
    void shouldPassOnARefusal() {
        brokers.get(0).serve(ApiKeys.ALTER_BALANCER, request -> new AlterBalancerResponseData()
                .setErrorCode(Errors.INVALID_REQUEST.code())
                .setErrorMessage("There is no broker " + ((AlterBalancerRequestData) request).drain() + "."));

        ApiException failure =
                failureOf(admin.privateCalls().alterBalancer(new AlterBalancerRequestData().setDrain(7)));

        assertEquals("There is no broker 7.", failure.getMessage());
    }
}
