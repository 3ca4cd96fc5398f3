package io.barnabas.console.page;

/**
 * A problem of the cluster.
 *
 * @param isSevere whether clients cannot work because of it
 * @param title what is wrong, in a few words
 * @param explanation what it means, and what to do
 * @param command does it, or shows more; can be empty
 */
public record Problem(boolean isSevere, String title, String explanation, String command) {}
