/** The clients of the simulation. They are small, but rely on the same guarantees as Kafka's clients. */
package io.barnabas.simulation.client;
