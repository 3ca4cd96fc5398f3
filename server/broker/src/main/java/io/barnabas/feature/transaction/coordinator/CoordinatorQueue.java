package io.barnabas.feature.transaction.coordinator;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.AddPartitionsToTxnRequestData;
import io.barnabas.common.message.AddPartitionsToTxnResponseData;
import io.barnabas.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import io.barnabas.common.message.ApiVersionsRequestData;
import io.barnabas.common.message.ApiVersionsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.controller.InterBrokerProtocol;
import io.barnabas.server.link.BrokerLink;
import io.barnabas.server.link.LinkException;
import io.barnabas.server.link.ResponseHandler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The verification requests for one coordinator's broker. One request is in flight, and later questions wait for the next. */
final class CoordinatorQueue {
    /** The maximum number of waiting producers. Others get a retriable error. */
    private static final int MAX_WAITING = 10_000;
    /** Producers asked about in one request. */
    private static final int MAX_IN_REQUEST = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger("kafka.server.AddPartitionsToTxnManager");

    private final int coordinator;
    private final BrokerLink link;
    private final InterBrokerProtocol protocol;
    private final int timeoutMs;
    private final Map<Question.Producer, Question> waiting = new LinkedHashMap<>();
    /** Whether a request is under way, or about to be sent. */
    private boolean busy;

    private boolean closed;
    /** Whether the broker is known to support verification. On the link's loop. */
    private boolean verifies;

    CoordinatorQueue(int coordinator, BrokerLink link, InterBrokerProtocol protocol, int timeoutMs) {
        this.coordinator = coordinator;
        this.link = link;
        this.protocol = protocol;
        this.verifies = protocol.isTransactionVerificationSupported();
        this.timeoutMs = timeoutMs;
    }

    /** Adds the question to the next request. Questions from one event are sent together. */
    void ask(
            Question.Producer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, Errors>> done) {
        boolean refused;
        boolean begins;
        synchronized (this) {
            refused = closed || waiting.size() >= MAX_WAITING && !waiting.containsKey(producer);
            begins = !refused && !busy;
            if (!refused) {
                waiting.computeIfAbsent(producer, Question::new).add(partitions, done);
                busy = true;
            }
        }
        if (refused) {
            done.accept(CoordinatorVerifier.forEach(partitions, Errors.COORDINATOR_NOT_AVAILABLE));
        }
        if (begins) {
            try {
                link.loop().execute(this::send);
            } catch (RejectedExecutionException e) {
                LOG.debug("Broker {} is not asked any more: this broker is shutting down", coordinator, e);
                close();
            }
        }
    }

    /** On the link's loop. */
    private void send() {
        List<Question> batch = takeBatch();
        if (batch.isEmpty()) {
            return;
        }
        if (verifies) {
            verify(batch);
        } else {
            askForVersions(batch);
        }
    }

    /**
     * Below inter.broker.protocol.version 3.5, a broker may not support verification. Its versions are then requested again each
     * time, because it may be upgraded.
     */
    private void askForVersions(List<Question> batch) {
        link.send(new ApiVersionsRequestData(), (short) 0, timeoutMs, new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                verifies = ((ApiVersionsResponseData) response)
                        .apiKeys().stream()
                                .anyMatch(api -> api.apiKey() == ApiKeys.ADD_PARTITIONS_TO_TXN.id
                                        && api.maxVersion() >= protocol.addPartitionsToTxnVersion());
                release.run();
                if (verifies) {
                    verify(batch);
                } else {
                    batch.forEach(question -> question.onOutcome(Errors.NONE));
                    send();
                }
            }

            @Override
            public void onFailure(LinkException failure) {
                onNoAnswer(batch, failure);
            }
        });
    }

    private void verify(List<Question> batch) {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
        batch.forEach(question -> request.transactions().add(question.toRequest()));
        link.send(request, protocol.addPartitionsToTxnVersion(), timeoutMs, new ResponseHandler() {
            @Override
            public void onResponse(ApiMessage response, Runnable release) {
                onAnswer(batch, (AddPartitionsToTxnResponseData) response);
                release.run();
                send();
            }

            @Override
            public void onFailure(LinkException failure) {
                onNoAnswer(batch, failure);
            }
        });
    }

    private void onNoAnswer(List<Question> batch, LinkException failure) {
        LOG.warn(
                "AddPartitionsToTxnRequest failed for node {} with a network exception: {}",
                coordinator,
                failure.getMessage());
        // Another version may run there now.
        verifies = protocol.isTransactionVerificationSupported();
        batch.forEach(question -> question.onOutcome(Errors.NETWORK_EXCEPTION));
        send();
    }

    /** A batch has each transactional id once, because the response identifies results only by that id. */
    private synchronized List<Question> takeBatch() {
        List<Question> batch = new ArrayList<>();
        Set<String> asked = new HashSet<>();
        Iterator<Question> questions = waiting.values().iterator();
        while (questions.hasNext() && batch.size() < MAX_IN_REQUEST) {
            Question question = questions.next();
            if (asked.add(question.producer().transactionalId())) {
                batch.add(question);
                questions.remove();
            }
        }
        busy = !batch.isEmpty();
        return batch;
    }

    private void onAnswer(List<Question> batch, AddPartitionsToTxnResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            LOG.error("AddPartitionsToTxnRequest for node {} returned with error {}.", coordinator, error);
            // A producer must not see an authorization failure between brokers.
            Errors told = error == Errors.CLUSTER_AUTHORIZATION_FAILED ? Errors.INVALID_TXN_STATE : error;
            batch.forEach(question -> question.onOutcome(told));
            return;
        }
        Map<String, AddPartitionsToTxnResult> results = new HashMap<>();
        response.resultsByTransaction().forEach(result -> results.put(result.transactionalId(), result));
        for (Question question : batch) {
            AddPartitionsToTxnResult result = results.get(question.producer().transactionalId());
            if (result == null) {
                question.onOutcome(Errors.COORDINATOR_NOT_AVAILABLE);
            } else {
                question.onResult(result);
            }
        }
    }

    /** Fails the waiting and in-flight questions with errors that producers retry. */
    void close() {
        List<Question> given;
        synchronized (this) {
            closed = true;
            given = new ArrayList<>(waiting.values());
            waiting.clear();
        }
        link.close();
        given.forEach(question -> question.onOutcome(Errors.COORDINATOR_NOT_AVAILABLE));
    }
}
