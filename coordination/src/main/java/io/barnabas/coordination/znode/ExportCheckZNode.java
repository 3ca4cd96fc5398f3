package io.barnabas.coordination.znode;

import java.util.List;

/**
 * {@code /barnabas/export_checks/BROKER}: the proof that a stopped broker's directories are fit for the export to KRaft. Its data is that
 * of {@link ControllerEpochZNode} at that time, so the proof ends when a broker runs again.
 */
public final class ExportCheckZNode {
    public static final String PARENT = BarnabasZNode.PATH + "/export_checks";
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH, PARENT);

    private ExportCheckZNode() {}

    public static String path(int brokerId) {
        return PARENT + "/" + brokerId;
    }
}
