package io.barnabas.console.page;

import io.barnabas.console.access.User;

/**
 * The data for the layout around the content of every page.
 *
 * @param title of the page
 * @param section the entry of the navigation that the page belongs to
 * @param user the user who views the page
 * @param brokerId the broker that has made it
 * @param cluster its name or id, which {@link Templates} adds
 */
public record Frame(String title, Section section, User user, int brokerId, String cluster) {
    public Frame(String title, Section section, User user, int brokerId) {
        this(title, section, user, brokerId, "");
    }

    Frame in(String name) {
        return new Frame(title, section, user, brokerId, name);
    }
}
