package io.barnabas.tests.integration.comparison;

import io.barnabas.tests.integration.comparison.World.Topic;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;

/** Steps that write plain and idempotent batches, without transactions. */
final class ProduceArea implements Area {
    private final World world;
    private final Choices choices;
    private final Writes writes;

    ProduceArea(World world) {
        this.world = world;
        this.choices = world.choices();
        this.writes = new Writes(world);
    }

    @Override
    public Step next() {
        if (world.producers().isEmpty() || choices.percent(3)) {
            return newProducer();
        }
        Topic topic = choices.oneOf(world.topics());
        int partition = choices.between(0, topic.partitions() - (choices.percent(99) ? 1 : 0));
        return writes.next(
                topic.name(),
                partition,
                world.isForgotten(topic.name(), partition) || choices.percent(40)
                        ? null
                        : choices.oneOf(world.producers()));
    }

    private Step newProducer() {
        Producer producer = new Producer(choices, null);
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000);
        int version = choices.between(0, 5);
        return Step.send(request, version, response -> {
            producer.begin((InitProducerIdResponseData) response);
            world.producers().add(producer);
        });
    }
}
