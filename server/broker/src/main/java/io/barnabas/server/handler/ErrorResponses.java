package io.barnabas.server.handler;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Helps to write an error response that has one result for each item of the request. */
public final class ErrorResponses {
    private ErrorResponses() {}

    /** Returns one result for each item, and none for a null list, which means all. */
    public static <T, R> List<R> forEach(List<T> items, Function<T, R> result) {
        if (items == null) {
            return new ArrayList<>();
        }
        List<R> results = new ArrayList<>(items.size());
        for (T item : items) {
            results.add(result.apply(item));
        }
        return results;
    }
}
