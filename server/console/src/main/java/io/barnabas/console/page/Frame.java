package io.barnabas.console.page;

import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.acl.ResourceType;
import io.barnabas.console.access.User;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The data for the layout around the content of every page.
 *
 * @param section the entry of the sidebar that the page belongs to
 * @param user the user who views the page
 * @param brokerId the broker that has made it
 * @param cluster its name or id, which {@link Templates} adds
 * @param off the features that are turned off on this broker, which {@link Templates} adds
 * @param signOutPath the target of the link "Sign out", which {@link Templates} adds; empty if there is no such link
 */
public record Frame(
        String title, Section section, User user, int brokerId, String cluster, Set<Section> off, String signOutPath) {
    public Frame(String title, Section section, User user, int brokerId) {
        this(title, section, user, brokerId, "", Set.of(), "");
    }

    Frame in(String name, Set<Section> turnedOff, String signOut) {
        return new Frame(title, section, user, brokerId, name, turnedOff, signOut);
    }

    /** Whether this broker allows changes. */
    public boolean hasActions() {
        return !off.contains(Section.ACTIONS);
    }

    /** Whether this broker allows changes, and the user has this permission on the topic. */
    public boolean offers(AclOperation operation, String topic) {
        return hasActions() && user.maySee(operation, ResourceType.TOPIC, topic);
    }

    /** Whether to offer a form in which the user enters a topic, for which it needs this permission. */
    public boolean offersForSomeTopic(AclOperation operation) {
        return hasActions() && user.mayUseSomeTopic(operation);
    }

    /** The entries of the features that are on and that the user may open, by their heading. */
    public Map<String, List<Section>> sidebar() {
        Map<String, List<Section>> groups = new LinkedHashMap<>();
        for (Section entry : Section.values()) {
            if (entry.group() != null && !off.contains(entry) && entry.isOpenTo(user)) {
                groups.computeIfAbsent(entry.group(), name -> new ArrayList<>()).add(entry);
            }
        }
        return groups;
    }
}
