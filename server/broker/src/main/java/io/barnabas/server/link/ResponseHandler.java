package io.barnabas.server.link;

import io.barnabas.common.protocol.ApiMessage;

/**
 * Receives the result of a request to another broker. Exactly one of the two methods is called, once, on the link's
 * loop.
 */
public interface ResponseHandler {
    /**
     * Receives the response.
     *
     * @param response the decoded response; records in it point into the bytes that came in
     * @param release frees those bytes; call it exactly once, on any thread, when they are not needed any more
     */
    void onResponse(ApiMessage response, Runnable release);

    /** Reports that there will be no response. The other broker may have processed the request unless it was never sent. */
    void onFailure(LinkException failure);
}
