package io.barnabas.console.access;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The logins that wait for their check, in queues that take turns (fair queuing). Each address has a queue. A client that has
 * logged in before gets one of its own, so that wrong passwords from its address, as behind a proxy, do not lock it out.
 *
 * <p>The order never depends on the password. A cache of right passwords would let an attacker try passwords without the pause
 * after a wrong one. Thread-safe.
 */
final class LoginQueue<T> {
    private static final int MAX_KNOWN = 1_000;

    /** A connection, with the name of the user that it claims. A queue for many clients has no port, or no name either. */
    record Client(InetAddress address, int port, String user) {
        Client onAnyPort() {
            return new Client(address, -1, user);
        }
    }

    private final int maxWaiting;
    /** The clients with a queue of their own. The one with the oldest login is in front. */
    @GuardedBy("this")
    private final Set<Client> known = new LinkedHashSet<>();
    /** The queue whose turn it is is in front. None is empty. */
    @GuardedBy("this")
    private final Map<Client, Deque<T>> queues = new LinkedHashMap<>();

    @GuardedBy("this")
    private int size;

    LoginQueue(int maxWaiting) {
        this.maxWaiting = maxWaiting;
    }

    /** Adds a login. If too many wait, it removes and returns the last one of the longest queue. Otherwise it returns null. */
    @SuppressWarnings("GuardedBy") // the comparator runs inside this call
    synchronized T add(Client client, T login) {
        queues.computeIfAbsent(queueOf(client), key -> new ArrayDeque<>()).add(login);
        if (++size <= maxWaiting) {
            return null;
        }
        Client longest = Collections.max(
                queues.keySet(),
                Comparator.comparingInt((Client key) -> queues.get(key).size())
                        .thenComparing(key -> !known.contains(key)));
        size--;
        return queues.get(longest).size() == 1
                ? queues.remove(longest).removeLast()
                : queues.get(longest).removeLast();
    }

    @GuardedBy("this")
    private Client queueOf(Client client) {
        if (known.contains(client)) {
            return client;
        }
        return known.contains(client.onAnyPort()) ? client.onAnyPort() : new Client(client.address(), -1, null);
    }

    /** Removes and returns the next login; null if none waits. */
    synchronized T poll() {
        if (queues.isEmpty()) {
            return null;
        }
        Client first = queues.keySet().iterator().next();
        Deque<T> queue = queues.remove(first);
        if (queue.size() > 1) {
            queues.put(first, queue);
        }
        size--;
        return queue.removeFirst();
    }

    /** Gives the connection its own queue, and one more to the later connections of this user and address. */
    synchronized void onLoggedIn(Client client) {
        remember(client);
        remember(client.onAnyPort());
    }

    @GuardedBy("this")
    private void remember(Client client) {
        known.remove(client);
        known.add(client);
        if (known.size() > MAX_KNOWN) {
            known.remove(known.iterator().next());
        }
    }
}
