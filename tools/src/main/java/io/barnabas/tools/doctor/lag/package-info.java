/**
 * {@code kafka-doctor.sh --group}: says why a consumer group lags. {@code Sampler} asks the cluster, {@code LagRules} is a pure function
 * of the samples, and {@code Explanations} has the wording.
 */
package io.barnabas.tools.doctor.lag;
