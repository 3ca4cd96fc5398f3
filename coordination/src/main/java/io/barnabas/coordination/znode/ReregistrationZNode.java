package io.barnabas.coordination.znode;

import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code /barnabas/reregistrations/FIRST-N}: a broker has registered again without a restart, so it has lost no records.
 * FIRST is the first broker epoch of its process. The node is ephemeral and sequential. It is created in the transaction
 * of the registration, so its czxid is the new broker epoch. Apache's brokers do not use this folder.
 */
public final class ReregistrationZNode {
    public static final String PARENT = "/barnabas/reregistrations";

    /** Folders to make sure of, parents first. */
    public static final List<String> FOLDERS = List.of("/barnabas", PARENT);

    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-\\d+");

    private ReregistrationZNode() {}

    /** To create as a sequential node. */
    public static String createPath(long firstEpoch) {
        return PARENT + "/" + firstEpoch + "-";
    }

    /** The first broker epoch in the name of a node; empty for any other name. */
    public static OptionalLong firstEpoch(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches() ? OptionalLong.of(Long.parseLong(matcher.group(1))) : OptionalLong.empty();
    }
}
