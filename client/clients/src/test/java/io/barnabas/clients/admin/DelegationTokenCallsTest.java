package io.barnabas.clients.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.clients.FakeBroker;
import io.barnabas.common.message.CreateDelegationTokenRequestData;
import io.barnabas.common.message.CreateDelegationTokenResponseData;
import io.barnabas.common.message.DescribeDelegationTokenRequestData;
import io.barnabas.common.message.DescribeDelegationTokenResponseData;
import io.barnabas.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import io.barnabas.common.message.DescribeDelegationTokenResponseData.DescribedDelegationTokenRenewer;
import io.barnabas.common.message.ExpireDelegationTokenResponseData;
import io.barnabas.common.message.RenewDelegationTokenRequestData;
import io.barnabas.common.message.RenewDelegationTokenResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class DelegationTokenCallsTest {
    private static final byte[] HMAC = {77, 78, 79};

    private final AtomicReference<ApiMessage> requested = new AtomicReference<>();
    private FakeBroker broker;
    private Admin admin;

    @BeforeEach
    void start() throws IOException {
        broker = new FakeBroker();
        admin = Admin.create(Map.of("bootstrap.servers", broker.address(), "retry.backoff.ms", "10"));
    }

    @AfterEach
    void stop() throws IOException {
        admin.close();
        broker.close();
    }

    private void respond(ApiKeys api, ApiMessage response) {
        broker.serve(api, request -> {
            requested.set(request);
            return response;
        });
    }

    @Test
    void shouldCreateATokenForAnotherUser() throws Exception {
        // Given
        respond(
                ApiKeys.CREATE_DELEGATION_TOKEN,
                new CreateDelegationTokenResponseData()
                        .setPrincipalType("User")
                        .setPrincipalName("CN=a:b")
                        .setTokenRequesterPrincipalType("User")
                        .setTokenRequesterPrincipalName("admin")
                        .setTokenId("id")
                        .setHmac(HMAC)
                        .setIssueTimestampMs(1)
                        .setExpiryTimestampMs(2)
                        .setMaxTimestampMs(3));

        // When
        DelegationToken token = admin.createDelegationToken(
                        new CreateDelegationTokenOptions("User:CN=a:b", List.of("User:bob"), 5, null))
                .get();

        // Then
        CreateDelegationTokenRequestData request = (CreateDelegationTokenRequestData) requested.get();
        assertEquals("User", request.ownerPrincipalType());
        assertEquals("CN=a:b", request.ownerPrincipalName());
        assertEquals("bob", request.renewers().get(0).principalName());
        assertEquals(5, request.maxLifetimeMs());
        assertEquals(
                "DelegationToken[tokenId=id, owner=User:CN=a:b, requester=User:admin, renewers=[User:bob], issuedMs=1,"
                        + " expiresMs=2, maxMs=3]",
                token.toString());
        assertEquals(HMAC.length, token.hmac().length);
        assertFalse(token.toString().contains("77"));
    }

    @Test
    void shouldDescribeTokens() throws Exception {
        // Given
        DescribedDelegationToken described = new DescribedDelegationToken()
                .setPrincipalType("User")
                .setPrincipalName("alice")
                .setTokenId("id")
                .setHmac(HMAC);
        described
                .renewers()
                .add(new DescribedDelegationTokenRenewer()
                        .setPrincipalType("User")
                        .setPrincipalName("bob"));
        DescribeDelegationTokenResponseData response = new DescribeDelegationTokenResponseData();
        response.tokens().add(described);
        respond(ApiKeys.DESCRIBE_DELEGATION_TOKEN, response);

        // When
        List<DelegationToken> tokens = admin.describeDelegationToken(List.of("User:alice"), CallOptions.DEFAULT)
                .get();

        // Then
        DescribeDelegationTokenRequestData request = (DescribeDelegationTokenRequestData) requested.get();
        assertEquals("alice", request.owners().get(0).principalName());
        assertEquals("User:alice", tokens.get(0).requester());
        assertEquals(List.of("User:bob"), tokens.get(0).renewers());
        assertThrows(
                IllegalArgumentException.class,
                () -> admin.describeDelegationToken(List.of("alice"), CallOptions.DEFAULT));
    }

    @Test
    void shouldRenewAndExpireTokens() throws Exception {
        // Given
        respond(ApiKeys.RENEW_DELEGATION_TOKEN, new RenewDelegationTokenResponseData().setExpiryTimestampMs(9));
        respond(
                ApiKeys.EXPIRE_DELEGATION_TOKEN,
                new ExpireDelegationTokenResponseData().setErrorCode(Errors.DELEGATION_TOKEN_EXPIRED.code()));

        // When / Then
        assertEquals(9, admin.renewDelegationToken(HMAC, 4, CallOptions.DEFAULT).get());
        assertEquals(4, ((RenewDelegationTokenRequestData) requested.get()).renewPeriodMs());
        ExecutionException refused =
                assertThrows(ExecutionException.class, () -> admin.expireDelegationToken(HMAC, -1, CallOptions.DEFAULT)
                        .get());
        assertEquals(Errors.DELEGATION_TOKEN_EXPIRED, Errors.forException(refused));
    }
}
