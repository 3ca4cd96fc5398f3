package io.barnabas.tests.integration.clients;

import io.barnabas.tests.integration.Product;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the group scenarios of our consumer against Apache Kafka and against Barnabas. */
@Tag("thorough")
class ConsumerLibraryIT {
    @Nested
    @Tag("rolls")
    class AgainstApache extends ConsumerLibraryScenarios {
        AgainstApache() {
            super(Product.APACHE);
        }
    }

    @Nested
    class AgainstBarnabas extends ConsumerLibraryScenarios {
        AgainstBarnabas() {
            super(Product.BARNABAS);
        }
    }
}
