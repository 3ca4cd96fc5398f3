package io.barnabas.server.network;

/** Thrown when a client that is not logged in sends a request that needs a login. Its connection is closed. */
final class LoginFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LoginFailedException(String message) {
        super(message, null, false, false);
    }
}
