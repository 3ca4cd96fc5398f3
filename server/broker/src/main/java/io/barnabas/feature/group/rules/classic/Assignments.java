package io.barnabas.feature.group.rules.classic;

import static java.util.Objects.requireNonNull;

import io.barnabas.common.message.SyncGroupResponseData;
import io.barnabas.common.protocol.Errors;
import java.util.Map;
import java.util.function.Consumer;

/** Sends a generation's assignment, or an error, to the members that wait for it. */
final class Assignments {
    private final Sessions sessions;

    Assignments(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Sends every waiting member its part of the committed assignment. */
    void assign(ClassicGroup group, Map<String, byte[]> assignment) {
        for (ClassicGroupMember member : group.members()) {
            member.setAssignment(requireNonNull(assignment.get(member.id())));
            respond(group, member, SyncResponses.assignment(group, member));
        }
    }

    /** Fails the waiting SyncGroup requests, because this generation gets no assignment. */
    void fail(ClassicGroup group, Errors error) {
        group.setAssignmentInFlight(false);
        for (ClassicGroupMember member : group.members()) {
            member.clearAssignment();
            respond(group, member, SyncResponses.error(error));
        }
    }

    private void respond(ClassicGroup group, ClassicGroupMember member, SyncGroupResponseData response) {
        Consumer<SyncGroupResponseData> sync = member.setAwaitedSync(null);
        if (sync != null) {
            // Restart the session before the response, so that it expires if the member does not continue.
            sessions.restart(group, member);
            sync.accept(response);
        }
    }
}
