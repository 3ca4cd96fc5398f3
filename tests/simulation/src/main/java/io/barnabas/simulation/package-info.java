/**
 * Runs a whole cluster and its clients on one thread, determined by a seed. The production code runs in a simulated environment.
 * See docs/internals/simulation.md.
 */
package io.barnabas.simulation;
