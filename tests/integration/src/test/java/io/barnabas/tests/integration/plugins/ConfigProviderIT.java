package io.barnabas.tests.integration.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.tests.integration.BrokerOfProduct;
import io.barnabas.tests.integration.Installation;
import io.barnabas.tests.integration.Product;
import io.barnabas.tests.integration.RunningProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Third-party configuration providers in the settings of a broker, and of our tools. */
@Tag("thorough")
class ConfigProviderIT {
    @TempDir
    Path work;

    Product product() {
        return Product.BARNABAS;
    }

    @Test
    void shouldReplaceVariablesWithAnExample() {
        String settings = brokerSettings(
                PluginJars.examples(work),
                "com.example.plugins.EchoConfigProvider",
                "${p:4:2}",
                "config.providers.p.param.separator=0");

        assertTrue(settings.contains(" num.partitions=402 "), settings);
    }

    @Test
    @Tag("plugins")
    void shouldReplaceVariablesWithStrimzisProvider() {
        Map<String, String> environment = new HashMap<>(PluginJars.published(work));
        environment.put("PARTITIONS", "7000");

        String settings =
                brokerSettings(environment, "io.strimzi.kafka.EnvVarConfigProvider", "${p:PARTITIONS}", "a=b");

        assertTrue(settings.contains(" num.partitions=7000 "), settings);
    }

    /** The tool needs the provider too: it would refuse a variable in place of a number. */
    private String brokerSettings(Map<String, String> environment, String provider, String number, String parameter) {
        String names = "config.providers=p";
        String type = "config.providers.p.class=" + provider;
        Path file = Installation.write(
                work.resolve("admin.properties"), names, type, parameter, "metadata.max.age.ms=" + number);
        try (BrokerOfProduct broker = BrokerOfProduct.start(
                product(), work, environment, names, type, parameter, "num.partitions=" + number)) {
            RunningProcess tool = Installation.start(
                    work,
                    environment,
                    "kafka-configs.sh",
                    "--bootstrap-server=" + broker.bootstrap(),
                    "--command-config=" + file,
                    "--describe",
                    "--all",
                    "--broker=0");
            assertEquals(0, tool.awaitExit(Duration.ofSeconds(60)), tool::transcript);
            return tool.transcript();
        }
    }
}
