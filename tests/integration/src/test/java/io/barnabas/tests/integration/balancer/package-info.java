/** Moves of replicas and leaders, by the balancer and by hand. */
package io.barnabas.tests.integration.balancer;
