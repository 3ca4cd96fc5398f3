package io.barnabas.tests.integration.plugins;

import io.barnabas.tests.integration.Product;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the checks of our example plugins against Apache's broker. */
@Tag("comparison")
class ApachePluginsIT {
    @Nested
    class Requests extends RequestPluginChecks {
        @Override
        Product product() {
            return Product.APACHE;
        }
    }

    @Nested
    class Reporters extends ReportersIT {
        @Override
        Product product() {
            return Product.APACHE;
        }
    }

    @Nested
    class ConfigProviders extends ConfigProviderIT {
        @Override
        Product product() {
            return Product.APACHE;
        }
    }

    @Nested
    class AgentAndDynamicReporters extends AgentAndDynamicReportersIT {
        @Override
        Product product() {
            return Product.APACHE;
        }
    }

    @Nested
    class Logins extends LoginPluginChecks {
        @Override
        Product product() {
            return Product.APACHE;
        }
    }
}
