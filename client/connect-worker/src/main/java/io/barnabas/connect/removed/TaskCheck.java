package io.barnabas.connect.removed;

import io.barnabas.connect.mirror.MirrorFilters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.Worker;

/**
 * Fails the tasks of a stored connector that would leak data. It wraps the worker's policy for the settings of clients,
 * because that is the only plugin that a worker asks before it starts any task.
 */
public final class TaskCheck implements ConnectorClientConfigOverridePolicy {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final ConnectorClientConfigOverridePolicy policy;
    private final CompletableFuture<Herder> herder = new CompletableFuture<>();

    private TaskCheck(ConnectorClientConfigOverridePolicy policy) {
        this.policy = policy;
    }

    /** Creates a herder whose tasks are checked. */
    public static <H extends Herder> H around(
            ConnectorClientConfigOverridePolicy policy, Function<ConnectorClientConfigOverridePolicy, H> newHerder) {
        TaskCheck check = new TaskCheck(policy);
        H herder = newHerder.apply(check);
        check.herder.complete(herder);
        return herder;
    }

    /** Returns the reason why a connector with these settings must not run. */
    public static Optional<String> refusal(Map<String, String> connector) {
        return RemovedSettings.inConnector(connector).or(() -> MirrorFilters.missingIn(connector));
    }

    @Override
    public List<ConfigValue> validate(ConnectorClientConfigRequest request) {
        // The herder asks too, when it validates new settings. The stored ones must not block their own correction.
        if (STACK.getCallerClass() == Worker.class) {
            Optional.ofNullable(herder.join().connectorInfo(request.connectorName()))
                    .flatMap(connector -> refusal(connector.config()))
                    .ifPresent(reason -> {
                        throw new ConnectException(reason);
                    });
        }
        return policy.validate(request);
    }

    @Override
    public void configure(Map<String, ?> settings) {
        policy.configure(settings);
    }

    @Override
    public void close() throws Exception {
        policy.close();
    }
}
