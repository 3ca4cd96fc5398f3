package io.barnabas.coordination.zookeeper;

import io.barnabas.coordination.znode.ErasureZNode;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;

/**
 * The ACL of a znode. By default everybody has all permissions, like with Kafka. With zookeeper.set.acl only the
 * creator may change it, and everybody may read it unless it contains secrets.
 */
final class ZnodeAcls implements ACLProvider {
    /** The folder that stays open, because consumers of Kafka 0.8 write below it without logging in. */
    static final String CONSUMERS = "/consumers";

    private static final List<String> SENSITIVE =
            List.of("/config/users", "/config/brokers", "/delegation_token/tokens", ErasureZNode.OPEN + "/");

    private final boolean secure;
    private final String chroot;

    ZnodeAcls(ZooKeeperConfig config) {
        this.secure = config.setAcl();
        this.chroot = ConnectString.parse(config.connect()).chroot();
    }

    @Override
    public List<ACL> getDefaultAcl() {
        return getAclForPath("/");
    }

    /**
     * Returns the ACL for a new znode.
     *
     * @param absolutePath the path with the chroot
     */
    @Override
    public List<ACL> getAclForPath(String absolutePath) {
        String path = absolutePath.startsWith(chroot + "/") ? absolutePath.substring(chroot.length()) : "/";
        if (!secure || path.equals(CONSUMERS)) {
            return Ids.OPEN_ACL_UNSAFE;
        }
        List<ACL> acls = new ArrayList<>(Ids.CREATOR_ALL_ACL);
        if (SENSITIVE.stream().noneMatch(path::startsWith)) {
            acls.addAll(Ids.READ_ACL_UNSAFE);
        }
        return acls;
    }
}
