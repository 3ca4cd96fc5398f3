package com.example.plugins;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import kafka.security.authorizer.AclAuthorizer;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/**
 * Decides by ACLs, but denies resources with a prefix, and everything to a client id that names its software and listener. It
 * throws for the resource {@code throws}, and never answers for {@code hangs}.
 */
public final class PrefixAuthorizer extends AclAuthorizer implements Reconfigurable {
    private static final String PREFIX = "example.denied.prefix";

    private volatile String prefix = "denied";

    @Override
    public void configure(Map<String, ?> configs) {
        super.configure(configs);
        reconfigure(configs);
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext request, List<Action> actions) {
        String software = ((RequestContext) request).clientInformation.softwareName();
        boolean isDeniedClient = request.clientId().equals(software + "-on-" + request.listenerName());
        List<AuthorizationResult> results = new ArrayList<>(super.authorize(request, actions));
        for (int i = 0; i < actions.size(); i++) {
            String name = actions.get(i).resourcePattern().name();
            if (name.equals("throws")) {
                throw new IllegalStateException("The policy server is down");
            }
            if (name.equals("hangs")) {
                hang();
            }
            if (isDeniedClient || name.startsWith(prefix)) {
                results.set(i, AuthorizationResult.DENIED);
            }
        }
        return results;
    }

    static void hang() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of(PREFIX);
    }

    @Override
    public void validateReconfiguration(Map<String, ?> configs) {
        if ("k".equals(configs.get(PREFIX))) {
            throw new ConfigException("This prefix would deny kafka-cluster");
        }
    }

    @Override
    public void reconfigure(Map<String, ?> configs) {
        if (configs.get(PREFIX) instanceof String configured) {
            prefix = configured;
        }
    }
}
