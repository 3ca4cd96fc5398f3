package io.barnabas.clients.admin;

/**
 * A static member to remove from its group (KIP-345).
 *
 * @param groupInstanceId its {@code group.instance.id}
 */
public record MemberToRemove(String groupInstanceId) {}
