/** {@code kafka-topics.sh}: creates, lists, describes, alters and deletes topics. */
package io.barnabas.tools.topics;
