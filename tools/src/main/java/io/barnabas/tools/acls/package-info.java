/** {@code kafka-acls.sh}: manages access control lists. */
package io.barnabas.tools.acls;
