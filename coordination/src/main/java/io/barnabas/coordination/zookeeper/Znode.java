package io.barnabas.coordination.zookeeper;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a persistent znode.
 *
 * @param path the path without the chroot
 * @param acl empty stands for the ACL that a broker would give the znode
 * @param version how often its data was set
 */
public record Znode(String path, byte @Nullable [] data, List<Permission> acl, int version) {

    /**
     * An entry of a znode's ACL.
     *
     * @param bits the permission bits as ZooKeeper defines them
     */
    public record Permission(String scheme, String id, int bits) {}

    /** Returns a new znode with the ACL that a broker would give it. */
    public static Znode of(String path, byte @Nullable [] data) {
        return new Znode(path, data, List.of(), 0);
    }

    /** Returns the parent of a path, which is empty for a znode at the top. */
    public static String parentOf(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }
}
