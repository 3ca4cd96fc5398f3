/**
 * An in-memory implementation of the store for tests and for the simulated cluster, which runs the production code of
 * {@code io.barnabas.coordination} with a seed. One contract test checks that it behaves like ZooKeeper. It has no
 * clock, threads or random numbers: callbacks run on the given executor, and tests end sessions explicitly.
 */
@NullMarked
package io.barnabas.coordination.memory;

import org.jspecify.annotations.NullMarked;
