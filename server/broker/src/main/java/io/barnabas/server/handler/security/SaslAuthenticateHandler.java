package io.barnabas.server.handler.security;

import io.barnabas.common.message.SaslAuthenticateRequestData;
import io.barnabas.common.message.SaslAuthenticateResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.security.sasl.SaslServerAuthenticator;

/** SaslAuthenticate 0 to 2: one message of a login (KIP-152, KIP-368). */
public final class SaslAuthenticateHandler implements RequestHandler<SaslAuthenticateRequestData> {
    @Override
    public ApiKeys apiKey() {
        return ApiKeys.SASL_AUTHENTICATE;
    }

    @Override
    public short maxVersion() {
        return 2;
    }

    @Override
    public void handle(RequestContext context, SaslAuthenticateRequestData request) {
        SaslServerAuthenticator login = context.login();
        if (login == null || !login.isExchanging()) {
            context.respond(new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                    .setErrorMessage("SaslAuthenticate request received after successful authentication"));
            return;
        }
        login.evaluate(request.authBytes(), context.executor(), step -> {
            if (step.refusal() == null) {
                context.respond(new SaslAuthenticateResponseData()
                        .setAuthBytes(step.token() == null ? new byte[0] : step.token())
                        .setSessionLifetimeMs(step.sessionLifetimeMs()));
            } else if (step.undecided()) {
                context.closeConnection(step.refusal());
            } else {
                context.refuseLogin(
                        errorResponse(request, context.apiVersion(), Errors.SASL_AUTHENTICATION_FAILED, step.refusal()),
                        step.refusal());
            }
        });
    }

    @Override
    public ApiMessage errorResponse(SaslAuthenticateRequestData request, short version, Errors error, String message) {
        return new SaslAuthenticateResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
