/**
 * {@code kafka-resources.sh}: keeps topics, users, ACLs and quotas in the YAML files of Strimzi's {@code KafkaTopic} and {@code
 * KafkaUser}.
 *
 * <p>{@link io.barnabas.tools.resources.Resources} is what the files want, and {@link io.barnabas.tools.resources.ClusterState} is what
 * the cluster has. The planners compare the two without any request, and {@link io.barnabas.tools.resources.Applier} sends the changes.
 */
package io.barnabas.tools.resources;
