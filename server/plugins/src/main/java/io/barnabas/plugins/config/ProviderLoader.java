package io.barnabas.plugins.config;

import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.config.ConfigProviders;
import io.barnabas.plugins.PluginLoader;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.slf4j.LoggerFactory;

/** Runs Apache's {@link ConfigProvider}s. No settings are known yet, so they have a fixed time limit and no pool. */
public final class ProviderLoader implements ConfigProviders.Loader {
    private static final long LIMIT_MS = 60_000;

    private final long limitMs;

    public ProviderLoader() {
        this(LIMIT_MS);
    }

    ProviderLoader(long limitMs) {
        this.limitMs = limitMs;
    }

    @Override
    public ConfigProviders.Provider load(String setting, String className, Map<String, String> parameters) {
        Constructor<? extends ConfigProvider> constructor =
                PluginLoader.constructor(setting, className, ConfigProvider.class);
        ConfigProvider plugin = call(className, "its constructor", () -> PluginLoader.create(constructor));
        ConfigProviders.Provider provider = new ConfigProviders.Provider() {
            @Override
            public Map<String, String> get(String path, Set<String> keys) {
                return call(
                        className,
                        "get()",
                        () -> new HashMap<>(plugin.get(path, keys).data()));
            }

            @Override
            public void close() {
                try {
                    call(className, "close()", () -> {
                        plugin.close();
                        return null;
                    });
                } catch (ConfigException e) {
                    LoggerFactory.getLogger(ProviderLoader.class).warn(e.getMessage());
                }
            }
        };
        try {
            call(className, "configure()", Executors.callable(() -> plugin.configure(parameters)));
        } catch (ConfigException e) {
            provider.close();
            throw e;
        }
        return provider;
    }

    private <T> T call(String className, String method, Callable<T> code) {
        String start = "The configuration provider " + className;
        FutureTask<T> task = new FutureTask<>(code);
        DaemonThreads.named("plugin-config-provider").newThread(task).start();
        try {
            return task.get(limitMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new ConfigException(start + " failed in " + method + ": " + withoutMessage(e.getCause()));
        } catch (TimeoutException e) {
            throw new ConfigException(start + " did not return from " + method + " within " + limitMs + " ms.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConfigException(start + " was interrupted in " + method + ".");
        } finally {
            task.cancel(true);
        }
    }

    private static String withoutMessage(Throwable failure) {
        if (failure instanceof NoClassDefFoundError) {
            return failure + ". Put the jars that it needs in libs/ or on CLASSPATH.";
        }
        StackTraceElement[] stack = failure.getStackTrace();
        return failure.getClass().getName()
                + (stack.length == 0 ? "" : " at " + stack[0])
                + (failure.getCause() == null
                        ? ""
                        : ", caused by " + failure.getCause().getClass().getName())
                + ". Its message is not shown, because it may contain a secret.";
    }
}
