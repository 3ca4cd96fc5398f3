package io.barnabas.http;

/**
 * The limits on the resources that the clients of a server can use.
 *
 * @param connections the number of connections. Beyond it, the address with the most idle connections loses its oldest
 *     one
 * @param contentBytes the largest content of a request
 * @param uploadBytes the content of all requests that have not arrived completely. Beyond it, the address with the most
 *     uploads loses its oldest one, so that slow clients cannot fill the memory.
 * @param longResponses responses of several chunks at the same time
 */
public record HttpLimits(int connections, int contentBytes, long uploadBytes, int longResponses) {
    /** The limits for forms and pages with a few users. In a form, an indented schema grows about four times. */
    public static final HttpLimits FEW_USERS = new HttpLimits(100, 512 * 1024, 4 * 1024 * 1024, 4);
}
