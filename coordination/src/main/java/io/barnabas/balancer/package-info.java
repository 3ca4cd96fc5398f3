/** The balancer's state in ZooKeeper: its goals, drained brokers and running moves. */
@NullMarked
package io.barnabas.balancer;

import org.jspecify.annotations.NullMarked;
