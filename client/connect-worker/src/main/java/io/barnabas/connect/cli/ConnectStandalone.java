package io.barnabas.connect.cli;

import io.barnabas.connect.removed.TaskCheck;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestServer;
import org.apache.kafka.connect.runtime.standalone.StandaloneConfig;
import org.apache.kafka.connect.runtime.standalone.StandaloneHerder;

/** Apache's standalone worker, with the {@link TaskCheck}. */
public final class ConnectStandalone extends org.apache.kafka.connect.cli.ConnectStandalone {
    private ConnectStandalone(String[] arguments) {
        super(arguments);
    }

    public static void main(String[] arguments) {
        new ConnectStandalone(arguments).run();
    }

    @Override
    protected StandaloneHerder createHerder(
            StandaloneConfig config,
            String workerId,
            Plugins plugins,
            ConnectorClientConfigOverridePolicy policy,
            RestServer server,
            RestClient client) {
        return TaskCheck.around(
                policy, checked -> super.createHerder(config, workerId, plugins, checked, server, client));
    }
}
