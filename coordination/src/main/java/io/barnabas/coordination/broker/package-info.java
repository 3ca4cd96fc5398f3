/** Connects a broker to the cluster: registration, configuration, topics and producer ids over the store. */
@NullMarked
package io.barnabas.coordination.broker;

import org.jspecify.annotations.NullMarked;
