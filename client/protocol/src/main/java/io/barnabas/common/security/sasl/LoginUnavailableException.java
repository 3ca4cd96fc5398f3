package io.barnabas.common.security.sasl;

import javax.security.sasl.SaslException;

/**
 * A login that has failed because the KDC or the OAuth provider cannot be reached. A later attempt can succeed, so clients retry. Every other
 * {@link SaslException}, such as that for a wrong password, is final.
 */
public final class LoginUnavailableException extends SaslException {
    private static final long serialVersionUID = 1L;

    /** @param cause null if there is none */
    public LoginUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
