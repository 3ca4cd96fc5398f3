package io.barnabas.console.action;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.common.message.DeleteGroupsRequestData;
import io.barnabas.common.message.DeleteGroupsResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.console.access.User;
import io.barnabas.console.groups.ClusterGroups;
import io.barnabas.console.groups.GroupDescription;
import io.barnabas.console.groups.GroupOffset;
import io.barnabas.console.page.Format;
import io.barnabas.console.page.Section;
import io.barnabas.http.Request;
import io.barnabas.server.handler.Auditor.Subject;
import io.barnabas.server.link.BrokerClient;
import java.util.List;

/** Deletes a group without members. */
final class GroupDeletion implements Action {
    private static final int MAX_VERSION = 2;

    private final ClusterGroups groups;
    private final BrokerClient brokers;

    GroupDeletion(ClusterGroups groups, BrokerClient brokers) {
        this.groups = groups;
        this.brokers = brokers;
    }

    @Override
    public ActionPlan plan(Request request, User user) {
        String group = request.parameter("group");
        requirePermission(user, group);
        GroupDescription described = groups.describe(List.of(group)).get(group);
        if (described == null) {
            throw new ActionException("The coordinator of the group does not answer. Try again in a few seconds.");
        } else if (!described.exists()) {
            throw new ActionException("There is no group " + group + ".");
        } else if (!described.members().isEmpty()) {
            throw new ActionException("The group has "
                    + Format.count(described.members().size(), "member") + ". Stop its members first.");
        }
        // Null if the coordinator does not respond.
        List<GroupOffset> offsets = groups.committed(List.of(group)).get(group);
        boolean hasNone = offsets != null && offsets.isEmpty();
        boolean showsCount = offsets != null && GroupOffset.areVisible(offsets, user);
        String warning = "This deletes its " + (showsCount ? Format.count(offsets.size(), "offset") : "offsets")
                + " for good. If its consumers start again, they skip messages or read them again, as "
                + (described.isShareGroup() ? "share." : "") + "auto.offset.reset says.";
        return new ActionPlan(
                Subject.of(ApiKeys.DELETE_GROUPS, ResourceType.GROUP, group),
                "Delete group " + group,
                hasNone ? null : warning,
                hasNone ? List.of("The group has no offsets.") : List.of(),
                List.of(),
                List.of(),
                Section.GROUPS.path(),
                confirming -> {
                    requirePermission(confirming, group);
                    short error = Checks.await(
                            "The coordinator of the group",
                            brokers.send(
                                    groups.coordinator(group),
                                    new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                                    MAX_VERSION,
                                    (DeleteGroupsResponseData read) ->
                                            read.results().get(0).errorCode()));
                    Checks.noError(error, null);
                    return List.of();
                });
    }

    private static void requirePermission(User user, String group) {
        Checks.permission(user, ApiKeys.DELETE_GROUPS, AclOperation.DELETE, ResourceType.GROUP, group);
        Checks.describe(user, ApiKeys.DESCRIBE_GROUPS, ResourceType.GROUP, group);
    }
}
