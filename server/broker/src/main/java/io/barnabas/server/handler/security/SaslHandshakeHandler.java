package io.barnabas.server.handler.security;

import io.barnabas.common.message.SaslHandshakeRequestData;
import io.barnabas.common.message.SaslHandshakeResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.security.sasl.SaslServerAuthenticator;
import java.util.List;

/** SaslHandshake 0 and 1: the client chooses a SASL mechanism (KIP-43). After version 0 it sends tokens without headers. */
public final class SaslHandshakeHandler implements RequestHandler<SaslHandshakeRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.SASL_HANDSHAKE;
    }

    @Override
    public short maxVersion() {
        return 1;
    }

    @Override
    public void handle(RequestContext context, SaslHandshakeRequestData request) {
        SaslServerAuthenticator login = context.login();
        if (login == null || login.isExchanging() || login.isComplete() && !login.mayReauthenticate()) {
            context.respond(new SaslHandshakeResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
            return;
        }
        List<String> enabled = login.servers().names();
        if (login.choose(request.mechanism())) {
            context.respond(new SaslHandshakeResponseData().setMechanisms(enabled));
        } else {
            context.refuseLogin(
                    new SaslHandshakeResponseData()
                            .setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code())
                            .setMechanisms(enabled),
                    "Unsupported SASL mechanism " + request.mechanism());
        }
    }

    @Override
    public ApiMessage errorResponse(SaslHandshakeRequestData request, short version, Errors error, String message) {
        return new SaslHandshakeResponseData().setErrorCode(error.code());
    }
}
