package io.barnabas.console.page;

import io.barnabas.console.access.User;

/**
 * The data for the layout around the content of every page.
 *
 * @param title of the page
 * @param section the entry of the navigation that the page belongs to
 * @param user the user who views the page
 * @param brokerId the broker that has made it
 */
public record Frame(String title, Section section, User user, int brokerId) {}
