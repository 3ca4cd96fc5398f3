/** {@code kafka-balance.sh}: shows and controls the balancer, which runs in a broker. */
package io.barnabas.tools.balance;
