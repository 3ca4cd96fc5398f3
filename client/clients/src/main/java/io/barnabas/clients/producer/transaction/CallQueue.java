package io.barnabas.clients.producer.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A priority queue of transactional requests. Those of equal priority stay in the order in which they were added. */
final class CallQueue {
    private final List<TransactionCall> calls = new ArrayList<>();

    void add(TransactionCall call) {
        int at = calls.size();
        while (at > 0 && calls.get(at - 1).priority().compareTo(call.priority()) > 0) {
            at--;
        }
        calls.add(at, call);
    }

    /** The next one, or null. */
    TransactionCall first() {
        return calls.isEmpty() ? null : calls.get(0);
    }

    void remove(TransactionCall call) {
        calls.remove(call);
    }

    /** Removes obsolete calls and fails their waiting callers. */
    void giveUp(Predicate<TransactionCall> useless, RuntimeException why) {
        for (TransactionCall call : List.copyOf(calls)) {
            if (useless.test(call)) {
                calls.remove(call);
                call.onGivenUp(why);
            }
        }
    }
}
