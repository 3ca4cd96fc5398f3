package io.barnabas.feature.tier.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.storage.tier.RemoteSegment;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable interval tree of segments, balanced by weight. Null is the empty tree. A change copies only one path, so that each record of
 * the metadata can have its own snapshot, also in a partition with 100,000 segments.
 */
final class SegmentTree {
    private static final Comparator<RemoteSegment> ORDER = Comparator.comparingLong(RemoteSegment::startOffset)
            .thenComparingLong(RemoteSegment::endOffset)
            .thenComparing(RemoteSegment::id);

    // The only whole numbers with which one rotation restores the balance (Hirai and Yamamoto, 2011).
    private static final int MAX_WEIGHT_RATIO = 3;
    private static final int DOUBLE_ROTATION_RATIO = 2;

    private final @Nullable SegmentTree left;
    private final RemoteSegment segment;
    private final @Nullable SegmentTree right;
    private final int size;
    private final long maxEndOffset;

    private SegmentTree(@Nullable SegmentTree left, RemoteSegment segment, @Nullable SegmentTree right) {
        this.left = left;
        this.segment = segment;
        this.right = right;
        this.size = size(left) + 1 + size(right);
        this.maxEndOffset = Math.max(segment.endOffset(), Math.max(maxEndOffset(left), maxEndOffset(right)));
    }

    static int size(@Nullable SegmentTree tree) {
        return tree == null ? 0 : tree.size;
    }

    private static long maxEndOffset(@Nullable SegmentTree tree) {
        return tree == null ? Long.MIN_VALUE : tree.maxEndOffset;
    }

    static RemoteSegment get(@Nullable SegmentTree tree, int index) {
        int before = size(requireNonNull(tree).left);
        if (index == before) {
            return tree.segment;
        }
        return index < before ? get(tree.left, index) : get(tree.right, index - before - 1);
    }

    /** Adds the segments that include the offset to the list, in order. */
    static void collect(@Nullable SegmentTree tree, long offset, List<RemoteSegment> found) {
        if (tree == null || tree.maxEndOffset < offset) {
            return;
        }
        collect(tree.left, offset, found);
        if (tree.segment.startOffset() <= offset) {
            if (offset <= tree.segment.endOffset()) {
                found.add(tree.segment);
            }
            collect(tree.right, offset, found);
        }
    }

    /** Adds a segment, or replaces its former state. */
    static SegmentTree put(@Nullable SegmentTree tree, RemoteSegment segment) {
        if (tree == null) {
            return new SegmentTree(null, segment, null);
        }
        int order = ORDER.compare(segment, tree.segment);
        if (order == 0) {
            return new SegmentTree(tree.left, segment, tree.right);
        }
        return order < 0
                ? balance(put(tree.left, segment), tree.segment, tree.right)
                : balance(tree.left, tree.segment, put(tree.right, segment));
    }

    static @Nullable SegmentTree remove(@Nullable SegmentTree tree, RemoteSegment segment) {
        if (tree == null) {
            return null;
        }
        int order = ORDER.compare(segment, tree.segment);
        if (order != 0) {
            return order < 0
                    ? balance(remove(tree.left, segment), tree.segment, tree.right)
                    : balance(tree.left, tree.segment, remove(tree.right, segment));
        }
        if (tree.right == null) {
            return tree.left;
        }
        RemoteSegment next = get(tree.right, 0);
        return balance(tree.left, next, remove(tree.right, next));
    }

    private static SegmentTree balance(@Nullable SegmentTree left, RemoteSegment segment, @Nullable SegmentTree right) {
        if (right != null && weight(right) > MAX_WEIGHT_RATIO * weight(left)) {
            SegmentTree inner = right.left;
            return inner == null || weight(inner) < DOUBLE_ROTATION_RATIO * weight(right.right)
                    ? new SegmentTree(new SegmentTree(left, segment, inner), right.segment, right.right)
                    : new SegmentTree(
                            new SegmentTree(left, segment, inner.left),
                            inner.segment,
                            new SegmentTree(inner.right, right.segment, right.right));
        }
        if (left != null && weight(left) > MAX_WEIGHT_RATIO * weight(right)) {
            SegmentTree inner = left.right;
            return inner == null || weight(inner) < DOUBLE_ROTATION_RATIO * weight(left.left)
                    ? new SegmentTree(left.left, left.segment, new SegmentTree(inner, segment, right))
                    : new SegmentTree(
                            new SegmentTree(left.left, left.segment, inner.left),
                            inner.segment,
                            new SegmentTree(inner.right, segment, right));
        }
        return new SegmentTree(left, segment, right);
    }

    private static int weight(@Nullable SegmentTree tree) {
        return size(tree) + 1;
    }
}
