package io.barnabas.server.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.FetchRequestData;
import io.barnabas.common.message.FetchRequestData.ReplicaState;
import io.barnabas.common.message.FindCoordinatorRequestData;
import io.barnabas.common.message.FindCoordinatorResponseData;
import io.barnabas.common.message.FindCoordinatorResponseData.Coordinator;
import io.barnabas.common.message.MetadataRequestData;
import io.barnabas.common.message.ProduceRequestData;
import io.barnabas.common.message.ProduceResponseData;
import io.barnabas.common.message.ProduceResponseData.PartitionProduceResponse;
import io.barnabas.common.message.ProduceResponseData.TopicProduceResponse;
import io.barnabas.common.metrics.Histogram;
import io.barnabas.common.metrics.Meter;
import io.barnabas.common.metrics.MetricName;
import io.barnabas.common.metrics.Metrics;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.ClientInformation;
import io.barnabas.server.handler.FakeContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMetricsTest {
    private final Metrics metrics = new Metrics();
    private final RequestMetrics requests = new RequestMetrics(metrics);

    private static MetricName name(String metric, String request) {
        return MetricName.of("kafka.network", "RequestMetrics", metric).with("request", request);
    }

    private long requests(String request) {
        Histogram times = (Histogram) metrics.get(name("TotalTimeMs", request));
        return times == null ? 0 : times.count();
    }

    private long count(MetricName name) {
        return ((Meter) metrics.get(name)).count();
    }

    private void end(ApiKeys api, int version, ApiMessage request) {
        requests.onEnd(new FakeRequest(api, version, request, null));
    }

    @Test
    void shouldCountFetchesOfConsumersAndFollowersSeparatelyAndTogether() {
        // When
        end(ApiKeys.FETCH, 12, new FetchRequestData());
        end(ApiKeys.FETCH, 12, new FetchRequestData().setReplicaId(2));
        end(ApiKeys.FETCH, 17, new FetchRequestData().setReplicaState(new ReplicaState().setReplicaId(2)));

        // Then
        assertEquals(1, requests("FetchConsumer"));
        assertEquals(2, requests("FetchFollower"));
        assertEquals(3, requests("Fetch"));
        assertEquals(2, count(name("RequestsPerSec", "Fetch").with("version", "12")));
        assertEquals(1, count(name("RequestsPerSec", "FetchFollower").with("version", "17")));
    }

    private void fetchWith(int version, String software) {
        FakeContext context = new FakeContext(ApiKeys.FETCH, version);
        context.onClientInformation(new ClientInformation(software, "1.0"));
        requests.onEnd(new FakeRequest(context, new FetchRequestData(), null, 0, 0));
    }

    private static MetricName deprecated(String request, int version, String software, String softwareVersion) {
        return name("DeprecatedRequestsPerSec", request)
                .with("version", Integer.toString(version))
                .with("clientSoftwareName", software)
                .with("clientSoftwareVersion", softwareVersion);
    }

    @Test
    void shouldCountDeprecatedRequestsForABoundedNumberOfSoftwareNames() {
        // When
        for (int i = 0; i < ApiMetrics.MAX_SOFTWARE + 5; i++) {
            fetchWith(3, "client-" + i);
        }
        fetchWith(3, "client-0");
        fetchWith(4, "client-0");

        // Then
        assertEquals(2, count(deprecated("Fetch", 3, "client-0", "1.0")));
        assertEquals(2, count(deprecated("FetchConsumer", 3, "client-0", "1.0")));
        assertEquals(5, count(deprecated("Fetch", 3, "other", "other")));
        assertNull(metrics.get(deprecated("Fetch", 4, "client-0", "1.0")));
    }

    @Test
    void shouldCountOnlyErrorsThatAreSent() {
        // Given
        FindCoordinatorResponseData response =
                new FindCoordinatorResponseData().setCoordinators(List.of(new Coordinator()));

        // When
        requests.onEnd(new FakeRequest(ApiKeys.FIND_COORDINATOR, 6, new FindCoordinatorRequestData(), response));

        // Then
        assertEquals(1, count(name("ErrorsPerSec", "FindCoordinator").with("error", "NONE")));
    }

    @Test
    void shouldCountVerificationsOfTransactionsOnlySeparately() {
        // Given
        AddPartitionsToTxnTransaction verification = new AddPartitionsToTxnTransaction().setVerifyOnly(true);

        // When
        end(ApiKeys.ADD_PARTITIONS_TO_TXN, 5, transactions(verification));
        end(ApiKeys.ADD_PARTITIONS_TO_TXN, 5, transactions(verification, new AddPartitionsToTxnTransaction()));
        end(ApiKeys.ADD_PARTITIONS_TO_TXN, 3, new AddPartitionsToTxnRequestData());

        // Then
        assertEquals(1, requests("AddPartitionsToTxnVerification"));
        assertEquals(2, requests("AddPartitionsToTxn"));
    }

    private static ApiMessage transactions(AddPartitionsToTxnTransaction... transactions) {
        return new AddPartitionsToTxnRequestData().setTransactions(List.of(transactions));
    }

    @Test
    void shouldCountEachErrorOfAResponse() {
        // Given
        ApiMessage response = new ProduceResponseData()
                .setResponses(List.of(new TopicProduceResponse()
                        .setPartitionResponses(List.of(
                                new PartitionProduceResponse(),
                                new PartitionProduceResponse(),
                                new PartitionProduceResponse().setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code()),
                                new PartitionProduceResponse().setErrorCode(Short.MAX_VALUE)))));

        // When
        requests.onEnd(new FakeRequest(ApiKeys.PRODUCE, 9, new ProduceRequestData(), response));

        // Then
        MetricName errors = name("ErrorsPerSec", "Produce");
        assertEquals(2, count(errors.with("error", "NONE")));
        assertEquals(1, count(errors.with("error", "NOT_LEADER_OR_FOLLOWER")));
        assertEquals(1, count(errors.with("error", "UNKNOWN_SERVER_ERROR")), "a code of a newer broker");
    }

    @Test
    void shouldNotCreateAMetricForEachVersionThatClientsMakeUp() {
        end(ApiKeys.API_VERSIONS, 999, new ApiVersionsRequestData());
        end(ApiKeys.API_VERSIONS, -5, new ApiVersionsRequestData());

        assertEquals(2, requests("ApiVersions"));
        assertNull(metrics.get(name("RequestsPerSec", "ApiVersions").with("version", "999")));
    }

    @Test
    void shouldHaveApachesMetricsOfAllApisOnlyIfSomebodyReadsThem() {
        // Given
        end(ApiKeys.METADATA, 12, new MetadataRequestData());
        assertNull(metrics.get(name("TotalTimeMs", "Produce")));

        // When
        requests.registerAll();

        // Then: an idle broker of Apache Kafka 3.9.2 has 65 kinds of requests with 8 histograms each.
        int[] histograms = {0};
        metrics.forEach((name, metric) -> histograms[0] += metric instanceof Histogram ? 1 : 0);
        assertEquals(65 * 8, histograms[0]);
        assertEquals(1, requests("Metadata"), "kept");
    }
}
