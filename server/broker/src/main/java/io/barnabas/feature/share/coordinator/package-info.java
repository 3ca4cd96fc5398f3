/** Runs the share coordinator in a broker, and reaches the share coordinators of other brokers. */
package io.barnabas.feature.share.coordinator;
