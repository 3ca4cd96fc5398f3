package io.barnabas.server.quota;

/**
 * The decision of a quota on a client's request to use a resource.
 *
 * @param granted whether the use is allowed and was counted
 * @param delayMs how long the client's connection has to wait before its next request, milliseconds
 */
public record Admission(boolean granted, int delayMs) {
    /** The admission of a client that is within its quota, or has none. */
    static final Admission FREE = new Admission(true, 0);
}
