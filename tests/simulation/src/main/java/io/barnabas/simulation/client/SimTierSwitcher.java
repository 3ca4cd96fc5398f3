package io.barnabas.simulation.client;

import io.barnabas.common.TopicPartition;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import io.barnabas.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import io.barnabas.common.message.IncrementalAlterConfigsResponseData;
import io.barnabas.metadata.Tiering;
import io.barnabas.simulation.world.SimNetwork;
import java.util.List;

/** The operator who switches the tiered storage of a topic off and on again. */
public final class SimTierSwitcher extends SimClient {
    private static final int VERSION = 1;
    private static final byte TOPIC = 2;

    private final TopicPartition partition;
    private final TierWitness witness;

    public SimTierSwitcher(
            SimNetwork network, int node, List<Integer> brokers, TopicPartition partition, TierWitness witness) {
        super(network, "switcher of " + partition, node, brokers);
        this.partition = partition;
        this.witness = witness;
    }

    /** Asks for tiering with copies. */
    public void switchOn() {
        request(true, false, false, false);
    }

    /** Makes any change that an operator might try. */
    public void change(boolean isOn) {
        int choice = queue.random().nextInt(8);
        if (!isOn || choice == 0) {
            switchOn();
        } else {
            request(choice <= 2, choice == 1, choice != 3, choice == 4);
        }
    }

    private void request(boolean enable, boolean stopsCopies, boolean deletes, boolean validateOnly) {
        var resource = new AlterConfigsResource().setResourceType(TOPIC).setResourceName(partition.topic());
        resource.configs().add(setting(Tiering.TOPIC_SETTING, enable));
        resource.configs().add(setting(Tiering.COPY_DISABLE, stopsCopies));
        resource.configs().add(setting(Tiering.DELETE_ON_DISABLE, deletes));
        var request = new IncrementalAlterConfigsRequestData().setValidateOnly(validateOnly);
        request.resources().add(resource);
        queue.note(name + " asks for " + request);
        Runnable end = !enable && deletes && !validateOnly ? witness.onGivingUpTier(partition) : () -> {};
        this.<IncrementalAlterConfigsResponseData>send(
                anyBroker(),
                request,
                VERSION,
                response -> {
                    queue.note(name + " gets " + response.responses());
                    end.run();
                },
                () -> {});
    }

    private static AlterableConfig setting(String name, boolean value) {
        return new AlterableConfig().setName(name).setValue(Boolean.toString(value));
    }
}
