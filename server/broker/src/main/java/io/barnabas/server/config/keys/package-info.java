/**
 * Every broker key of Apache Kafka 3.9, with one class per subject and {@link
 * io.barnabas.server.config.keys.BrokerConfigDef} for all of them. Also the keys of topics, and our own in
 * {@link io.barnabas.server.config.keys.BarnabasConfigs}.
 *
 * <p>Only declarations: no value of a running broker enters here, and no rule that needs more than one key.
 */
package io.barnabas.server.config.keys;
