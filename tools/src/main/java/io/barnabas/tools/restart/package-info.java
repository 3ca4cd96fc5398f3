/** {@code kafka-rolling-restart.sh}: restarts the brokers of a cluster one at a time, without an outage. */
package io.barnabas.tools.restart;
