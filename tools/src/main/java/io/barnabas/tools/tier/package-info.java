/** {@code kafka-tier.sh}: shows tiered topics, and compares the built-in store with {@code __remote_log_metadata}. */
package io.barnabas.tools.tier;
