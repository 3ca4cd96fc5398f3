package io.barnabas.common.security.oauthbearer;

import java.io.IOException;

/** The origin of a client's tokens. */
interface TokenSource {
    /**
     * A new token. It can wait for another server.
     *
     * @throws IOException if there is none. The message contains no secret. It is a {@link
     *     io.barnabas.common.security.sasl.LoginUnavailableException} if the server cannot be reached, or has trouble
     */
    String fetch() throws IOException;
}
