package io.barnabas.tests.integration.clients;

import io.barnabas.tests.integration.Product;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the scenarios of our client library against Apache Kafka and against Barnabas. */
@Tag("thorough")
class ClientLibraryIT {
    @Nested
    @Tag("rolls")
    class AgainstApache extends ClientLibraryScenarios {
        AgainstApache() {
            super(Product.APACHE);
        }
    }

    @Nested
    class AgainstBarnabas extends ClientLibraryScenarios {
        AgainstBarnabas() {
            super(Product.BARNABAS);
        }
    }
}
