package io.barnabas.clients.admin;

import io.barnabas.common.Node;
import io.barnabas.common.acl.AclOperation;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * The description of a consumer group or a share group.
 *
 * @param simple whether it only stores offsets and never had members
 * @param members its current members
 * @param partitionAssignor the name of the assignor; empty until the members have agreed on one
 * @param type the group protocol
 * @param state {@link ConsumerGroupState#DEAD} for a group that does not exist
 * @param coordinator the broker that coordinates the group
 * @param authorizedOperations the operations that this client may perform; empty unless requested (KIP-430)
 * @param groupEpoch rises when members or subscriptions change; empty for a classic group
 * @param targetAssignmentEpoch the group epoch for which the target assignment was computed; empty for a classic group
 */
public record ConsumerGroupDescription(
        String groupId,
        boolean simple,
        Collection<MemberDescription> members,
        String partitionAssignor,
        GroupType type,
        ConsumerGroupState state,
        Node coordinator,
        Set<AclOperation> authorizedOperations,
        Optional<Integer> groupEpoch,
        Optional<Integer> targetAssignmentEpoch) {}
