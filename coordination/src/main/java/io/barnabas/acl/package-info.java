/** The authorizer's tables of access control lists (ACLs), and the decisions that follow from them. */
@NullMarked
package io.barnabas.acl;

import org.jspecify.annotations.NullMarked;
