package io.barnabas.tools.transactions;

import static io.barnabas.tools.JsonRun.assertJson;

import io.barnabas.clients.admin.ProducerState;
import io.barnabas.clients.admin.TransactionDescription;
import io.barnabas.clients.admin.TransactionState;
import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.ListTransactionsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.tools.JsonRun;
import io.barnabas.tools.ScriptedCluster;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pins the JSON of each subcommand. */
@Timeout(60)
class TransactionsJsonTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final JsonRun run = new JsonRun(TransactionsCommand::new, cluster.bootstrap());

    TransactionsJsonTest() throws IOException {
        cluster.addPartition("orders", 1);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void shouldListTransactions() {
        cluster.serve(ApiKeys.LIST_TRANSACTIONS, (id, request) -> new ListTransactionsResponseData()
                .setTransactionStates(
                        id != 2
                                ? List.of()
                                : List.of(new ListTransactionsResponseData.TransactionState()
                                        .setTransactionalId("shop")
                                        .setProducerId(7)
                                        .setTransactionState("CompleteCommit"))));
        run.check(
                "list",
                0,
                "{\"transactions\":[{\"transactionalId\":\"shop\",\"coordinatorId\":2,\"producerId\":7,\"state\":\"COMPLETE_COMMIT\"}]}");
        run.checkRefused("abort --topic orders --partition 0 --start-offset 0");
    }

    @Test
    void shouldDescribeATransactionAndProducers() {
        TopicPartition partition = new TopicPartition("orders", 0);
        assertJson(
                """
                {"transactionalId":"shop","coordinatorId":2,"producerId":7,"producerEpoch":1,"state":"ONGOING","timeoutMs":60000,
                 "startTimestampMs":1000,"durationMs":500,"partitions":[{"topic":"orders","partition":0}]}
                """,
                new TransactionResults.Description(
                        "shop",
                        new TransactionDescription(2, TransactionState.ONGOING, 7, 1, 60_000, 1000, Set.of(partition)),
                        1500));
        assertJson(
                """
                {"topic":"orders","partition":0,"producers":[{"producerId":7,"producerEpoch":1,"coordinatorEpoch":null,"lastSequence":3,
                 "lastTimestampMs":1000,"startOffset":null}]}
                """,
                new TransactionResults.Producers(partition, List.of(new ProducerState(7, 1, 3, 1000, -1, -1))));
        assertJson(
                """
                {"transactions":[{"topic":"orders","partition":0,"producerId":7,"producerEpoch":1,"coordinatorEpoch":2,"lastSequence":3,
                 "lastTimestampMs":1000,"startOffset":40,"idleMs":500}]}
                """,
                new TransactionResults.Hanging(
                        List.of(new TransactionResults.Open(partition, new ProducerState(7, 1, 3, 1000, 2, 40))),
                        1500));
    }
}
