package io.barnabas.coordination.zookeeper;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/** Reads ACLs as text: {@code scheme:id:permissions}, separated by commas. */
final class Acls {
    private Acls() {}

    /** Connects a client that is independent of the product's session. */
    static CuratorFramework connect(ZooKeeperConfig config) {
        CuratorFramework client = CuratorFrameworkFactory.newClient(
                config.connect(),
                config.sessionTimeoutMs(),
                config.connectionTimeoutMs(),
                new RetryOneTime(100),
                ClientSettings.of(config).client());
        client.start();
        return client;
    }

    static String of(CuratorFramework client, String path) throws Exception {
        return client.getACL().forPath(path).stream()
                .map(acl -> acl.getId().getScheme() + ":" + acl.getId().getId() + ":" + acl.getPerms())
                .collect(Collectors.joining(","));
    }

    /** The ACLs of the znode and of all below it, by path. */
    static Map<String, String> below(CuratorFramework client, String path) throws Exception {
        Map<String, String> acls = new TreeMap<>(Map.of(path, of(client, path)));
        List<String> names = client.getChildren().forPath(path);
        for (String name : names) {
            acls.putAll(below(client, path.equals("/") ? "/" + name : path + "/" + name));
        }
        return acls;
    }
}
