package io.barnabas.connect.cli;

import io.barnabas.connect.removed.TaskCheck;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestServer;

/** Apache's distributed worker, with the {@link TaskCheck}. */
public final class ConnectDistributed extends org.apache.kafka.connect.cli.ConnectDistributed {
    private ConnectDistributed(String[] arguments) {
        super(arguments);
    }

    public static void main(String[] arguments) {
        new ConnectDistributed(arguments).run();
    }

    @Override
    protected DistributedHerder createHerder(
            DistributedConfig config,
            String workerId,
            Plugins plugins,
            ConnectorClientConfigOverridePolicy policy,
            RestServer server,
            RestClient client) {
        return TaskCheck.around(
                policy, checked -> super.createHerder(config, workerId, plugins, checked, server, client));
    }
}
