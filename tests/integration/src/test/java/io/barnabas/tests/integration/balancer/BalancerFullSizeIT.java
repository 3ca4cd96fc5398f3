package io.barnabas.tests.integration.balancer;

import org.junit.jupiter.api.Tag;

/** The balancer's acceptance test with partitions of 1 to 50 MB and the default throttle. It needs 5 GB of memory for its volumes. */
@Tag("rolls")
class BalancerFullSizeIT extends BalancerIT {
    @Override
    int divisor() {
        return 1;
    }

    @Override
    long throttle() {
        return 20_000_000;
    }
}
