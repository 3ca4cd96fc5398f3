package io.barnabas.coordination.zookeeper;

import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/**
 * Reads many znodes with one request (ZooKeeper 3.6). Curator's transactions can only write, so this is the one request
 * that is sent with the client of Curator's session, and not as one of Curator's operations.
 */
final class MultiRead {
    /** Gets the reply on ZooKeeper's event thread. */
    @FunctionalInterface
    interface Callback {
        /**
         * Receives the response.
         *
         * @param results one for each path, or null if the request has failed as a whole with this code
         */
        void onReply(int code, @Nullable List<OpResult> results);
    }

    private MultiRead() {}

    static void start(CuratorFramework curator, List<String> paths, Callback callback) throws Exception {
        curator.getZookeeperClient()
                .getZooKeeper()
                .multi(
                        paths.stream().map(Op::getData).toList(),
                        (code, path, context, results) -> callback.onReply(code, results),
                        null);
    }
}
