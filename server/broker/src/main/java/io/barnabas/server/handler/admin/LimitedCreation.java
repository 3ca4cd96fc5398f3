package io.barnabas.server.handler.admin;

import io.barnabas.common.concurrent.Futures;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.server.handler.RequestQuota;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;

/**
 * Creates topics or partitions within the quota of the client (KIP-599). Only what is valid counts. So if the client has a
 * quota, everything is validated first.
 *
 * @param <W> describes what is wanted
 * @param <T> describes what was created
 * @param nameOf the name of the topic
 * @param partitionsOf the number of new partitions
 * @param creation creates what is wanted, or only validates it if its second argument is true. It returns the outcomes by
 *     name
 */
record LimitedCreation<W, T>(
        Function<W, String> nameOf,
        ToIntBiFunction<W, T> partitionsOf,
        BiFunction<List<W>, Boolean, Map<String, CompletableFuture<T>>> creation) {

    /** Creates what the quota admits, and returns the completed outcome of each name. Never fails. */
    CompletableFuture<Map<String, CompletableFuture<T>>> create(
            List<W> wanted, boolean validateOnly, RequestQuota quota, boolean strict) {
        if (validateOnly || !quota.limitsMutations()) {
            return settled(run(wanted, validateOnly));
        }
        return settled(run(wanted, true)).thenCompose(validated -> {
            Map<String, CompletableFuture<T>> outcomes = new HashMap<>(validated);
            List<W> admitted = new ArrayList<>();
            for (W each : wanted) {
                String name = nameOf.apply(each);
                CompletableFuture<T> valid = validated.get(name);
                if (valid.isCompletedExceptionally()) {
                    continue;
                }
                if (quota.admitMutation(partitionsOf.applyAsInt(each, valid.join()), strict)) {
                    admitted.add(each);
                } else {
                    outcomes.put(
                            name, CompletableFuture.failedFuture(new ApiException(Errors.THROTTLING_QUOTA_EXCEEDED)));
                }
            }
            outcomes.putAll(run(admitted, false));
            return settled(outcomes);
        });
    }

    private Map<String, CompletableFuture<T>> run(List<W> wanted, boolean validateOnly) {
        return wanted.isEmpty() ? Map.of() : creation.apply(wanted, validateOnly);
    }

    private static <T> CompletableFuture<Map<String, CompletableFuture<T>>> settled(
            Map<String, CompletableFuture<T>> outcomes) {
        return Futures.allSettled(outcomes.values()).thenApply(nothing -> outcomes);
    }
}
