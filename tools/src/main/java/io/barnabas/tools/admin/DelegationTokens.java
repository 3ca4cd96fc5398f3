package io.barnabas.tools.admin;

import io.barnabas.clients.admin.DelegationToken;
import io.barnabas.tools.JsonObject;
import io.barnabas.tools.Result;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.List;

/** The result of {@code kafka-delegation-tokens.sh --describe}. */
record DelegationTokens(List<DelegationToken> tokens) implements Result {
    @Override
    public void printText(PrintStream out) {
        out.print("Total number of tokens : " + tokens.size());
        new DelegationTokenTable(out, ZoneId.systemDefault()).print(tokens);
    }

    /** It has no HMAC, which is the password of a token, because the output of scripts often ends up in logs. */
    @Override
    public JsonObject json() {
        return new JsonObject().withEach("tokens", tokens, token -> new JsonObject()
                .with("tokenId", token.tokenId())
                .with("owner", token.owner())
                .with("requester", token.requester())
                .with("renewers", token.renewers())
                .with("issueTimestampMs", token.issuedMs())
                .with("expiryTimestampMs", token.expiresMs())
                .with("maxTimestampMs", token.maxMs()));
    }
}
