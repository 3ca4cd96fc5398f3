/** The authorizer's tables of access control lists (ACLs), and the decisions that follow from them. */
package io.barnabas.acl;
