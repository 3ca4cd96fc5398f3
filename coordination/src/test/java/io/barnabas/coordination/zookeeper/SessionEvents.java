package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.store.MetadataStore.SessionStateListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records the changes of a session's state. */
public final class SessionEvents implements SessionStateListener {
    private final List<String> seen = new CopyOnWriteArrayList<>();

    public List<String> seen() {
        return List.copyOf(seen);
    }

    @Override
    public void onSuspended() {
        seen.add("suspended");
    }

    @Override
    public void onReconnected() {
        seen.add("reconnected");
    }

    @Override
    public void onLost() {
        seen.add("lost");
    }

    @Override
    public void onNewSession(long sessionId) {
        seen.add("new");
    }
}
