package io.barnabas.coordination.znode;

import io.barnabas.common.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * {@code /barnabas/failure_detection/*}: the reports of the failure detectors. Apache's brokers do not use this folder.
 * The names contain all information about dead brokers, so that one listing shows every broker the same state. Their data is for operators.
 * All nodes are ephemeral, so the reports of a dead broker disappear with its session.
 */
public final class FailureDetectionZNode {
    /** Parent of all marks. */
    public static final String PARENT = BarnabasZNode.PATH + "/failure_detection";

    /** The folders that must exist, parents first. */
    public static final List<String> FOLDERS = List.of(BarnabasZNode.PATH, PARENT);

    private static final int VERSION = 1;

    private FailureDetectionZNode() {}

    /** The type of a mark. */
    public enum Kind {
        /** This broker runs a failure detector in this epoch and would object to a false report. */
        DETECTOR("detector"),
        /** The reporter, in its epoch, finds that the broker's address of this epoch refuses connections. */
        REFUSED("refused"),
        /** The broker itself objects in this epoch: it is alive. */
        ALIVE("alive"),
        /**
         * The broker was alive when its registration of this epoch was removed. While the mark exists, it is not removed again.
         */
        SPARED("spared");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        static Optional<Kind> of(String word) {
            for (Kind kind : values()) {
                if (kind.word.equals(word)) {
                    return Optional.of(kind);
                }
            }
            return Optional.empty();
        }
    }

    /**
     * One mark.
     *
     * @param brokerId the broker that the mark is about
     * @param epoch the epoch of that broker
     * @param reporter the broker that made the mark; for all types but REFUSED the same broker
     * @param reporterEpoch the reporter's epoch
     */
    public record MarkZNode(Kind kind, int brokerId, long epoch, int reporter, long reporterEpoch) {
        /** The state that a broker reports about itself. */
        public static MarkZNode own(Kind kind, int brokerId, long epoch) {
            return new MarkZNode(kind, brokerId, epoch, brokerId, epoch);
        }

        public static MarkZNode refused(int brokerId, long epoch, int reporter, long reporterEpoch) {
            return new MarkZNode(Kind.REFUSED, brokerId, epoch, reporter, reporterEpoch);
        }

        public String path() {
            String name = kind.word + "-" + brokerId + "-" + epoch;
            return PARENT + "/" + (kind == Kind.REFUSED ? name + "-" + reporter + "-" + reporterEpoch : name);
        }

        // Handwritten, because every broker start calls these methods and the JVM needs 10 to 30 ms to generate them.
        @Override
        public boolean equals(Object other) {
            return other instanceof MarkZNode that
                    && kind == that.kind
                    && brokerId == that.brokerId
                    && epoch == that.epoch
                    && reporter == that.reporter
                    && reporterEpoch == that.reporterEpoch;
        }

        @Override
        public int hashCode() {
            return Objects.hash(kind.ordinal(), brokerId, epoch, reporter, reporterEpoch);
        }
    }

    /** Parses the name of a mark. Empty for an unknown name, because other versions may have others. */
    public static Optional<MarkZNode> parse(String name) {
        String[] parts = name.split("-");
        Optional<Kind> kind = Kind.of(parts[0]);
        if (kind.isEmpty() || parts.length != (kind.get() == Kind.REFUSED ? 5 : 3)) {
            return Optional.empty();
        }
        try {
            int brokerId = Integer.parseInt(parts[1]);
            long epoch = Long.parseLong(parts[2]);
            return Optional.of(
                    kind.get() == Kind.REFUSED
                            ? MarkZNode.refused(brokerId, epoch, Integer.parseInt(parts[3]), Long.parseLong(parts[4]))
                            : MarkZNode.own(kind.get(), brokerId, epoch));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Encodes the data of a mark, which is for operators.
     *
     * @param address the checked address, or the broker's own
     * @param timestampMs wall-clock time, milliseconds since 1970
     */
    public static byte[] encode(MarkZNode mark, String address, long timestampMs) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", VERSION);
        json.put("brokerid", mark.brokerId());
        json.put("epoch", mark.epoch());
        json.put("reporter", mark.reporter());
        json.put("address", address);
        json.put("timestamp", Long.toString(timestampMs));
        return Json.bytes(json);
    }
}
