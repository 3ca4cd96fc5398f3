package io.barnabas.feature.token;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.ManualLoop;
import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.acl.AclOperation;
import io.barnabas.common.config.Password;
import io.barnabas.common.message.CreateDelegationTokenRequestData;
import io.barnabas.common.message.CreateDelegationTokenRequestData.CreatableRenewers;
import io.barnabas.common.message.CreateDelegationTokenResponseData;
import io.barnabas.common.message.DescribeDelegationTokenRequestData;
import io.barnabas.common.message.DescribeDelegationTokenRequestData.DescribeDelegationTokenOwner;
import io.barnabas.common.message.DescribeDelegationTokenResponseData;
import io.barnabas.common.message.ExpireDelegationTokenRequestData;
import io.barnabas.common.message.ExpireDelegationTokenResponseData;
import io.barnabas.common.message.RenewDelegationTokenRequestData;
import io.barnabas.common.message.RenewDelegationTokenResponseData;
import io.barnabas.common.protocol.ApiKeys;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.common.protocol.Errors;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.handler.FakeContext;
import io.barnabas.server.handler.RequestHandler;
import io.barnabas.server.security.KafkaPrincipal;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The four APIs of delegation tokens. The expected errors were recorded with Apache Kafka 3.9.2. */
class DelegationTokenHandlersTest {
    private static final KafkaPrincipal ALICE = new KafkaPrincipal("User", "alice");
    private static final KafkaPrincipal BOB = new KafkaPrincipal("User", "bob");
    private static final KafkaPrincipal CAROL = new KafkaPrincipal("User", "carol");

    private final DelegationTokens tokens = new DelegationTokens(
            new DelegationTokens.Settings(new Password("key"), 1_000_000, 1_000, 1_000, 1_000),
            new FakeDelegationTokenStore(),
            Time.SYSTEM,
            Uuid::randomUuid,
            new ManualLoop());
    private final Map<ApiKeys, RequestHandler<?>> handlers = handlers(tokens);

    private static Map<ApiKeys, RequestHandler<?>> handlers(DelegationTokens tokens) {
        DelegationTokenAccess access = new DelegationTokenAccess(tokens);
        return Map.of(
                ApiKeys.CREATE_DELEGATION_TOKEN,
                new CreateDelegationTokenHandler(access),
                ApiKeys.RENEW_DELEGATION_TOKEN,
                DelegationTokenExpiryHandler.renew(access),
                ApiKeys.EXPIRE_DELEGATION_TOKEN,
                DelegationTokenExpiryHandler.expire(access),
                ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                new DescribeDelegationTokenHandler(access));
    }

    private static FakeContext from(KafkaPrincipal client, ApiKeys api, int version) {
        return new FakeContext(api, version).from(client, SecurityProtocol.SASL_PLAINTEXT);
    }

    private <T extends ApiMessage> T send(FakeContext context, ApiMessage request) {
        return context.handledBy(handlers.get(context.apiKey()), request).response();
    }

    private static CreateDelegationTokenRequestData creation(KafkaPrincipal owner, KafkaPrincipal... renewers) {
        CreateDelegationTokenRequestData request = new CreateDelegationTokenRequestData()
                .setMaxLifetimeMs(-1)
                .setRenewers(Arrays.stream(renewers)
                        .map(renewer -> new CreatableRenewers()
                                .setPrincipalType(renewer.type())
                                .setPrincipalName(renewer.name()))
                        .toList());
        return owner == null
                ? request
                : request.setOwnerPrincipalType(owner.type()).setOwnerPrincipalName(owner.name());
    }

    private CreateDelegationTokenResponseData create(KafkaPrincipal owner, KafkaPrincipal... renewers) {
        return send(from(owner, ApiKeys.CREATE_DELEGATION_TOKEN, 3), creation(null, renewers));
    }

    private static DescribeDelegationTokenRequestData description(KafkaPrincipal... owners) {
        return new DescribeDelegationTokenRequestData()
                .setOwners(Arrays.stream(owners)
                        .map(owner -> new DescribeDelegationTokenOwner()
                                .setPrincipalType(owner.type())
                                .setPrincipalName(owner.name()))
                        .toList());
    }

    private int count(FakeContext context, DescribeDelegationTokenRequestData request) {
        DescribeDelegationTokenResponseData response = send(context, request);
        assertEquals(Errors.NONE.code(), response.errorCode());
        return response.tokens().size();
    }

    private static List<FakeContext> contexts(ApiKeys api) {
        return List.of(
                new FakeContext(api, 2).from(ALICE, SecurityProtocol.PLAINTEXT),
                new FakeContext(api, 2).from(KafkaPrincipal.ANONYMOUS, SecurityProtocol.SSL),
                new FakeContext(api, 2).from(ALICE, SecurityProtocol.SASL_SSL).tokenAuthenticated());
    }

    @Test
    void shouldRefuseConnectionsThatProveNoIdentityOrOnlyAToken() {
        handlers.forEach((api, handler) -> contexts(api).forEach(context -> {
            ApiMessage request = api == ApiKeys.CREATE_DELEGATION_TOKEN
                    ? creation(null)
                    : api == ApiKeys.RENEW_DELEGATION_TOKEN
                            ? new RenewDelegationTokenRequestData()
                            : api == ApiKeys.EXPIRE_DELEGATION_TOKEN
                                    ? new ExpireDelegationTokenRequestData()
                                    : description();
            context.handledBy(handler, request);
            // CreateDelegationToken builds its own error response, because that names the principals.
            Errors error = context.response instanceof CreateDelegationTokenResponseData response
                    ? Errors.forCode(response.errorCode())
                    : context.failure();
            assertEquals(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, error, api + " " + context.securityProtocol());
        }));
    }

    @Test
    void shouldAcceptAClientWithACertificate() {
        FakeContext context = new FakeContext(ApiKeys.CREATE_DELEGATION_TOKEN, 3).from(ALICE, SecurityProtocol.SSL);
        CreateDelegationTokenResponseData response = send(context, creation(null));
        assertEquals(Errors.NONE.code(), response.errorCode());
    }

    @Test
    void shouldReadTheRequestedOwnersOnceForAllTokens() {
        // Given
        create(ALICE);
        create(ALICE);
        AtomicInteger reads = new AtomicInteger();
        List<DescribeDelegationTokenOwner> owners = new AbstractList<>() {
            @Override
            public DescribeDelegationTokenOwner get(int index) {
                reads.incrementAndGet();
                return description(ALICE).owners().get(index);
            }

            @Override
            public int size() {
                return 1;
            }
        };

        // When
        int described = count(
                from(ALICE, ApiKeys.DESCRIBE_DELEGATION_TOKEN, 3), description().setOwners(owners));

        // Then
        assertEquals(2, described);
        assertEquals(1, reads.get());
    }

    @Test
    void shouldSayThatTokensAreDisabled() {
        handlers(null).forEach((api, handler) -> {
            FakeContext context = from(ALICE, api, 2);
            ApiMessage request = api == ApiKeys.CREATE_DELEGATION_TOKEN
                    ? creation(null)
                    : api == ApiKeys.RENEW_DELEGATION_TOKEN
                            ? new RenewDelegationTokenRequestData()
                            : api == ApiKeys.EXPIRE_DELEGATION_TOKEN
                                    ? new ExpireDelegationTokenRequestData()
                                    : description();
            context.handledBy(handler, request);
            Errors error = context.response instanceof CreateDelegationTokenResponseData response
                    ? Errors.forCode(response.errorCode())
                    : context.failure();
            assertEquals(Errors.DELEGATION_TOKEN_AUTH_DISABLED, error);
        });
    }

    @Test
    void shouldCreateRenewDescribeAndExpireInAllVersions() {
        for (int version = 0; version <= 3; version++) {
            // When
            CreateDelegationTokenResponseData created =
                    send(from(ALICE, ApiKeys.CREATE_DELEGATION_TOKEN, version), creation(null, BOB));
            // Then
            assertEquals("alice", created.principalName());
            assertEquals(version == 3 ? "alice" : "", created.tokenRequesterPrincipalName());
            assertEquals(22, created.tokenId().length());
            assertEquals(created.issueTimestampMs() + 1_000, created.expiryTimestampMs());
            assertEquals(created.issueTimestampMs() + 1_000_000, created.maxTimestampMs());
            DescribeDelegationTokenResponseData described =
                    send(from(ALICE, ApiKeys.DESCRIBE_DELEGATION_TOKEN, version), description(ALICE));
            assertArrayEquals(created.hmac(), described.tokens().get(0).hmac());
            assertEquals("bob", described.tokens().get(0).renewers().get(0).principalName());

            int older = Math.min(version, 2);
            RenewDelegationTokenResponseData renewed = send(
                    from(BOB, ApiKeys.RENEW_DELEGATION_TOKEN, older),
                    new RenewDelegationTokenRequestData()
                            .setHmac(created.hmac())
                            .setRenewPeriodMs(Long.MAX_VALUE));
            assertEquals(created.maxTimestampMs(), renewed.expiryTimestampMs());
            ExpireDelegationTokenResponseData expired = send(
                    from(ALICE, ApiKeys.EXPIRE_DELEGATION_TOKEN, older),
                    new ExpireDelegationTokenRequestData()
                            .setHmac(created.hmac())
                            .setExpiryTimePeriodMs(-1));
            assertTrue(expired.expiryTimestampMs() >= created.issueTimestampMs());
            assertEquals(0, tokens.all().size());
        }
    }

    @Test
    void shouldCreateATokenForAnotherUserWithThePermissionOnly() {
        // Given
        FakeContext allowed = from(ALICE, ApiKeys.CREATE_DELEGATION_TOKEN, 3);
        FakeContext denied = from(ALICE, ApiKeys.CREATE_DELEGATION_TOKEN, 3).denied(AclOperation.CREATE_TOKENS);
        // When
        CreateDelegationTokenResponseData created = send(allowed, creation(BOB));
        CreateDelegationTokenResponseData refused = send(denied, creation(BOB));
        // Then
        assertEquals(List.of("CREATE_TOKENS USER User:bob"), allowed.authorizations);
        assertEquals("bob", created.principalName());
        assertEquals("alice", created.tokenRequesterPrincipalName());
        assertEquals(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code(), refused.errorCode());
        assertEquals("bob", refused.principalName());
        assertEquals("alice", refused.tokenRequesterPrincipalName());
        assertEquals(-1, refused.maxTimestampMs());
    }

    @Test
    void shouldAcceptUsersOnly() {
        KafkaPrincipal group = new KafkaPrincipal("Group", "admin");
        for (CreateDelegationTokenRequestData request : List.of(creation(null, BOB, group), creation(group))) {
            CreateDelegationTokenResponseData refused = send(from(ALICE, ApiKeys.CREATE_DELEGATION_TOKEN, 3), request);
            assertEquals(Errors.INVALID_PRINCIPAL_TYPE.code(), refused.errorCode());
        }
        assertEquals(0, tokens.all().size());
    }

    @Test
    void shouldDescribeOnlyWhatTheClientMaySee() {
        // Given
        String id = create(ALICE, BOB).tokenId();
        create(CAROL);
        ApiKeys api = ApiKeys.DESCRIBE_DELEGATION_TOKEN;
        DescribeDelegationTokenRequestData all = new DescribeDelegationTokenRequestData().setOwners(null);
        // When / Then
        assertEquals(2, count(from(ALICE, api, 3), all));
        assertEquals(0, count(from(ALICE, api, 3), description()));
        assertEquals(1, count(from(ALICE, api, 3), description(CAROL)));
        assertEquals(
                1, count(from(BOB, api, 3).denied(AclOperation.DESCRIBE).denied(AclOperation.DESCRIBE_TOKENS), all));
        FakeContext stranger = from(new KafkaPrincipal("User", "dave"), api, 3).denied(AclOperation.DESCRIBE);
        assertEquals(1, count(stranger, description(ALICE)));
        assertEquals(
                List.of("DESCRIBE DELEGATION_TOKEN " + id, "DESCRIBE_TOKENS USER User:alice"), stranger.authorizations);
    }
}
